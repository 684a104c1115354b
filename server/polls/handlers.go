package polls

import (
	"context"
	"encoding/json"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Handlers serves the routes of votes.
type Handlers struct {
	Deps

	guesses *guessLimiter
	exports chan struct{} // a slot for each export that is being written
}

// New returns the handlers.
func New(d Deps) *Handlers {
	return &Handlers{Deps: d, guesses: newGuessLimiter(), exports: make(chan struct{}, maxExports)}
}

// Module returns the routes, pages, documents, case extension and health checks of polls.
func (h *Handlers) Module() module.Module {
	return module.Module{
		Name:      "polls",
		Routes:    h.routes(),
		Documents: h.documents(),
		Remind:    h.sendReminders,
		Duties:    []awaited.DutySource{{List: h.listDuties, OfCase: h.listCaseDuties}},
		Pages:     []rest.Page{rest.PublicPages(h.Proxies, h.Page, nil)},
		Schemas:   rest.Schemas{Aliases: []rest.Alias{rest.EnumOf[ballot.PollState]()}},
		Cases: &cases.Extension{
			Serves:             func(p procedure.Procedure) bool { return p.Board == voting.Polls },
			Blockers:           h.findBlockers,
			MayReadBallotFiles: h.CheckBallotFileAccess,
			Publications:       h.listPublications,
			MarkNotices:        h.markNotices,
			FollowClosed:       h.renamePoll,
			Brief:              h.completeBrief,
			MatterFacts:        h.loadMatterFacts,
			ClerkLimit:         h.describeClerkLimit,
		},
		Topic: record.Topic{Title: "表决"},
		Menu: func(role procedure.Role) []string {
			return module.MenuEntry("votes", h.Access.FollowsBoard(role, voting.Polls))
		},
		Checks: []module.Check{
			module.NewCheck("投票记录状态", func(ctx context.Context) ([]string, error) {
				return h.Store.HeldPolls(ctx)
			}, reportHeldPolls),
			module.NewCheck("见证人收到的检查点", func(ctx context.Context) (map[string][]ballot.Sent, error) {
				return h.Store.FailedSendings(ctx)
			}, reportFailedSendings),
		},
	}
}

// renamePoll gives the poll of a closed case the corrected names of its scheme and estate.
func (h *Handlers) renamePoll(ctx context.Context, c record.Case) error {
	poll, err := h.Store.Poll(ctx, c.Number)
	if err != nil {
		return err
	}

	raw, err := h.Reader.CaseForm(ctx, c.Number)
	if err != nil {
		return err
	}

	var form struct {
		Estate string `json:"estate"`
	}
	if err := json.Unmarshal(raw, &form); err != nil {
		return err
	}

	poll.Title, poll.Estate = c.Title, form.Estate
	return h.Store.CorrectPoll(ctx, poll.Terms)
}
