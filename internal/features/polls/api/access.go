package api

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// readers may read who is on a roll and how they voted, without organising: who checks afterwards needs the persons.
var readers = []procedure.Role{procedure.Auditor}

// loadedPoll is a poll of a case that the session sees.
type loadedPoll struct {
	kase  record.Case
	of    procedure.Procedure
	poll  ballot.Poll
	who   *access.Principal // in the posts that see the case
	actor procedure.Actor   // in which post, and for whom, the person acts
	mine  bool              // the person organises the vote
	enter bool              // the person may enter what came in on paper or at the door
}

// load reads the poll of a case within the scope of the session. A poll of a case that is not visible does not exist.
func (h *Handlers) load(ctx context.Context, number string) (loadedPoll, error) {
	kase, err := h.Access.VisibleCase(ctx, number)
	if err != nil {
		return loadedPoll{}, err
	}
	of, _ := h.Cases.Procedure(kase.Kind)
	m := loadedPoll{kase: kase, of: of}
	if m.poll, err = h.Store.Poll(ctx, number); err != nil {
		return loadedPoll{}, err
	}
	units, err := h.Access.Units(ctx)
	if err != nil {
		return loadedPoll{}, err
	}
	if m.who, err = h.Access.ForCase(ctx, access.From(ctx), number); err != nil {
		return loadedPoll{}, err
	}
	seats := m.who.Seats(kase.Kind)
	if m.actor, m.mine = access.Acting(seats, of.Organisers, m.poll.Unit, units); m.mine {
		m.enter = true
		return m, nil
	}
	m.actor, m.enter = access.Acting(seats, access.Enterers(of), m.poll.Unit, units)
	return m, nil
}

// onlyPosts refuses whoever has none of some posts at the organising unit or its street.
func onlyPosts(roles []procedure.Role) error {
	var titles []string
	for _, r := range roles {
		if !slices.Contains(titles, r.Title()) {
			titles = append(titles, r.Title())
		}
	}
	return procedure.Errorf(procedure.Forbidden, "poll.forbidden", "只有组织本次表决的单位或者所在街道的这些岗位可以这样做：%s。请交给他们办理。", strings.Join(titles, "、"))
}

// organised reads a poll for whoever organises it.
func (h *Handlers) organised(ctx context.Context, number string) (loadedPoll, error) {
	m, err := h.load(ctx, number)
	if err == nil && !m.mine {
		err = onlyPosts(m.of.Organisers)
	}
	return m, err
}

// entering reads a poll for whoever may enter paper.
func (h *Handlers) entering(ctx context.Context, number string) (loadedPoll, error) {
	m, err := h.load(ctx, number)
	if err == nil && !m.enter {
		err = onlyPosts(access.Enterers(m.of))
	}
	return m, err
}

// atDoor reads a poll for whoever may take ballots at the door: those who may enter paper, and its canvassers while it takes ballots.
// A canvasser need not see the case.
func (h *Handlers) atDoor(ctx context.Context, number string) (loadedPoll, error) {
	m, refusal := h.entering(ctx, number)
	if procedure.AsError(refusal) == nil {
		return m, refusal
	}
	who := access.From(ctx)
	p, err := h.Store.Poll(ctx, number)
	if err != nil && procedure.AsError(err) == nil {
		return m, err
	}
	if !canvasses(p, who.User.ID) {
		return m, refusal
	}
	kase, err := h.Reader.Case(ctx, everyCase(), number)
	of, _ := h.Cases.Procedure(kase.Kind)
	return loadedPoll{kase: kase, of: of, poll: p, actor: who.Actor()}, err
}

func everyCase() record.Scope { return record.Scope{{Everything: true}} }

// canvasses reports whether a user is a canvasser of a poll that is not over.
func canvasses(p ballot.Poll, user string) bool {
	return running(p) && slices.ContainsFunc(p.Canvassers, func(c ballot.Canvasser) bool { return c.User == user })
}

// persons reads a poll for whoever may know who is on its roll.
func (h *Handlers) persons(ctx context.Context, number string) (loadedPoll, error) {
	m, err := h.load(ctx, number)
	switch {
	case err != nil:
		return m, err
	case m.poll.Anonymous:
		return m, errErased
	case !m.knows():
		return m, procedure.Errorf(procedure.Forbidden, "poll.persons", "名册和表决票涉及个人信息，只有组织本次表决的单位和审计可以查看。")
	}
	return m, nil
}

// errErased is the response to a request for the people on a roll whose retention period is over.
var errErased = procedure.Errorf(procedure.NotFound, "roll.erased", "保存期满，名单上的个人信息已经删除。")

// knows reports whether the person may know who is on the roll.
func (m loadedPoll) knows() bool { return m.enter || m.who.Has(readers...) }

// MaySeePapers returns an error unless the session may read the files attached to a vote's ballots. A photo of a
// ballot shows the choice, so while results are hidden only its uploader reads it.
func (h *Handlers) MaySeePapers(ctx context.Context, number string) error {
	m, err := h.persons(ctx, number)
	if err == nil && hidden(m.poll) {
		err = procedure.Errorf(procedure.NotFound, "attachment.not_found", "开票以前不公开各户的选择，票的照片到开票以后才能查看。")
	}
	return err
}

// running reports whether the ballots of a poll may still change.
func running(p ballot.Poll) bool { return p.State == ballot.Preparing || p.TakesSheets() }

// hidden reports whether nobody may learn how anybody voted: until the close, and for ever where a vote ended before it. Otherwise
// whoever can end a vote could look into it. While paper ballots are entered after the close, that holds in every poll.
func hidden(p ballot.Poll) bool {
	return p.Entering || p.Hidden && (running(p) || p.State == ballot.Void && p.Result == nil)
}

// printable reports whether letters and ballot sheets have a use: the roll is certain, and the vote is held here and not over.
func printable(p ballot.Poll) bool { return p.Frozen && running(p) && !p.Entering && p.Platform == "" }

// rights is what the session may do to a vote now. The store may still refuse.
func (m loadedPoll) rights() PollRights {
	p := m.poll
	open := p.State == ballot.Open
	return PollRights{
		People: m.knows() && !p.Anonymous,
		Import: m.mine && p.State == ballot.Preparing && !p.Frozen, Letters: m.mine && printable(p),
		Enter: m.enter && p.TakesSheets(), Remind: m.mine && open,
		Door: p.TakesSheets() && (m.enter || canvasses(p, m.who.User.ID)), Canvassers: m.mine && running(p) && p.Platform == "",
		Resume:     p.Held && m.who.Has(procedure.Admin),
		Objections: m.mine && p.State != ballot.Void, Certify: m.mine && p.Platform != "" && p.Result == nil && p.State != ballot.Void,
	}
}
