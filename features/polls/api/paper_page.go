package api

import (
	"context"
	"net/url"

	"gongzhi/features/polls/ballot"
	"gongzhi/server/rest"
)

// PaperEntryView is what a user needs to enter paper ballots. It contains nothing of the roll.
type PaperEntryView struct {
	Number   string   `json:"number"`
	Title    string   `json:"title"`
	Question string   `json:"question"`
	Proxies  int64    `json:"proxies"`
	Open     bool     `json:"open" doc:"ballots can be entered now"`
	Entering bool     `json:"entering" doc:"the vote has closed: only ballots received before that are entered"`
	Waiting  []string `json:"waiting" doc:"numbers of the waiting paper ballots whose next entry the caller may make"`
}

// paperPage returns the console path of the page on which the people whom the organiser has named enter paper ballots.
func paperPage(number string) string { return "/polls/" + url.PathEscape(number) + "/paper" }

// PaperEntry returns the data of the page for paper ballots: the question, and the ballots to enter again.
func (h *Handlers) PaperEntry(ctx context.Context, in *PollPath) (*rest.Reply[PaperEntryView], error) {
	m, err := h.loadForPaper(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	p := m.poll
	v := PaperEntryView{Number: p.Number, Title: p.Title, Question: p.Question, Proxies: p.Proxies,
		Open: p.TakesSheets(), Entering: p.Entering, Waiting: []string{}}
	sheets, err := h.Store.WaitingSheets(ctx, p.Number, maxSearchedSheets)
	for _, s := range sheets {
		if s.Channel != ballot.Door && s.Admits(m.actor.User, m.actor.Name) {
			v.Waiting = append(v.Waiting, s.Voter)
		}
	}
	return rest.Answer(v), err
}
