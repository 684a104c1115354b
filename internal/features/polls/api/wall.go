package api

import (
	"bytes"
	_ "embed"
	"html/template"
	"net/http"
	"slices"
	"strconv"

	"github.com/gin-gonic/gin"

	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// wallSuffix is where the roll of a vote is to be read and printed, below the vote's public page.
const wallSuffix = "/roll"

//go:embed wall.html
var wallText string

var wallTemplate = template.Must(template.New("wall").Funcs(template.FuncMap{"area": squareMetres}).Parse(wallText))

// wallPage is a roll as it hangs on the notice board.
type wallPage struct {
	Poll      ballot.Poll
	Roll      ballot.RollVersion
	Total     string
	Until     string // last day of the display; empty: it is over
	Host      string
	Owner     string
	ByArea    bool
	Back      string
	Buildings []wallBuilding
}

type wallBuilding struct {
	Name  string
	Lines []ballot.WallLine
}

// wall serves the roll to print for the notice board. It reads the whole roll, so that only few are written at the same time.
func (h *Handlers) wall(g *gin.Context, number string) {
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
	if poll.Anonymous {
		rest.WriteHTML(g, http.StatusGone, []byte(plainPage("清册已经删除", "保存期满，清册上的个人信息已经删除。表决结果和回执照常可以核对。")))
		return
	}
	shown, err := h.rollShown(ctx, number)
	if err != nil {
		h.noticeFailed(g, err)
		return
	}
	if shown == nil { // it is still being made
		rest.WriteHTML(g, http.StatusNotFound, []byte(plainPage("清册还没有公示", "公示以后在这里查看。")))
		return
	}
	roll, lines, err := ballot.Wall(ctx, h.Store, number)
	if err != nil {
		h.noticeFailed(g, err)
		return
	}
	head, err := h.pollHead(ctx, poll)
	if err != nil {
		h.noticeFailed(g, err)
		return
	}
	page := wallPage{Poll: poll, Roll: roll, Total: roll.Total.Text(poll.Options.Counting), Host: head.Organiser,
		Owner: poll.Options.Counting.Label(), ByArea: poll.Options.Counting == rules.ByOwner, Back: urlpath.PublicPage(number), Buildings: byBuilding(lines)}
	if shown.State == "running" {
		page.Until = shown.Deadline.Day.Long()
	}
	var out bytes.Buffer
	if err := wallTemplate.Execute(&out, page); err != nil {
		h.noticeFailed(g, err)
		return
	}
	g.Header("Cache-Control", "no-store")
	rest.WriteHTML(g, http.StatusOK, out.Bytes())
}

// mayReadAll acquires one of the few slots for reading a whole vote, or responds that none is free.
func (h *Handlers) mayReadAll(g *gin.Context) bool {
	select {
	case h.exports <- struct{}{}:
		return true
	default:
		g.Header("Retry-After", "30")
		rest.WriteHTML(g, http.StatusTooManyRequests, []byte(plainPage("正在有人查看", "请过半分钟再打开。")))
		return false
	}
}

// byBuilding puts the lines of each building together, in the order in which people count buildings.
func byBuilding(lines []ballot.WallLine) []wallBuilding {
	at := map[string]int{}
	var all []wallBuilding
	for _, l := range lines {
		i, known := at[l.Building]
		if !known {
			i = len(all)
			at[l.Building] = i
			all = append(all, wallBuilding{Name: l.Building})
		}
		all[i].Lines = append(all[i].Lines, l)
	}
	slices.SortStableFunc(all, func(a, b wallBuilding) int { return natural(a.Name, b.Name) })
	for i := range all {
		if _, err := strconv.Atoi(all[i].Name); err == nil {
			all[i].Name += " 号楼"
		}
	}
	return all
}
