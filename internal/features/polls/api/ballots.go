package api

import (
	"bytes"
	_ "embed"
	"html/template"
	"net/http"
	"slices"
	"strings"

	"github.com/gin-gonic/gin"

	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// ballotsSuffix is where the list of the ballots of a vote is to be read and printed, below the vote's public page.
const ballotsSuffix = "/ballots"

//go:embed ballots.html
var ballotsText string

var ballotsTemplate = template.Must(template.New("ballots").Funcs(template.FuncMap{"spaced": spaced, "area": squareMetres}).Parse(ballotsText))

// spaced writes the number of a ballot in groups of four, as people read it.
func spaced(number string) string {
	var groups []string
	for group := range slices.Chunk([]byte(number), 4) {
		groups = append(groups, string(group))
	}
	return strings.Join(groups, " ")
}

// ballotsPage has the two lists of a vote: each choice with the numbers under which it was cast, and who has voted.
type ballotsPage struct {
	Poll   ballot.Poll
	Back   string
	Total  int
	Cast   []castBallots
	ByArea bool
	Voters []listedVoter
}

type listedVoter struct {
	Masked string
	Area   int64
	Voted  bool
}

type castBallots struct {
	Choice  string
	Numbers []string
}

// ballots serves the two lists of a sealed vote, once it is counted. Nobody finds a ballot on them but the own one.
func (h *Handlers) ballots(g *gin.Context, number string) {
	ctx := g.Request.Context()
	if !h.mayReadAll(g) {
		return
	}
	defer func() { <-h.exports }()
	poll, err := h.Store.Poll(ctx, number)
	if err != nil {
		h.noticeFailed(g, err)
		return
	}
	if !listed(poll) {
		rest.WriteHTML(g, http.StatusNotFound, []byte(plainPage("票表还没有公布", "计票以后在这里查看。")))
		return
	}
	read := func(after string, limit int) ([]ballot.CountedVoter, error) {
		return h.Store.CountedVoters(ctx, number, after, limit)
	}
	page := ballotsPage{Poll: poll, Back: urlpath.PublicPage(number), ByArea: poll.Options.Counting == rules.ByOwner}
	lists, err := ballot.PublishLists(read, false, func(v ballot.ListedVoter) {
		page.Voters = append(page.Voters, listedVoter{Masked: v.Masked, Area: v.Area, Voted: v.Sealed != ""})
	})
	if err != nil {
		h.noticeFailed(g, err)
		return
	}
	page.Total = len(lists.Ballots)
	for _, c := range []ballot.Choice{ballot.Yes, ballot.No, ballot.Abstain} {
		cast := castBallots{Choice: c.Label()}
		for _, b := range lists.Ballots {
			if b.Choice == c {
				cast.Numbers = append(cast.Numbers, b.Number)
			}
		}
		page.Cast = append(page.Cast, cast)
	}
	var out bytes.Buffer
	if err := ballotsTemplate.Execute(&out, page); err != nil {
		h.noticeFailed(g, err)
		return
	}
	g.Header("Cache-Control", "no-store")
	rest.WriteHTML(g, http.StatusOK, out.Bytes())
}

// listed reports whether there is a list of ballots to read.
func listed(p ballot.Poll) bool { return p.Sealed && exportable(p) }
