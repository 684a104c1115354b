package polls

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file loads a poll for a request and checks what the caller may do with it: organise it, enter paper ballots,
// or read its roll (the list of who may vote). A poll is the vote that a case holds. A post is a person's role in an
// organisational unit, and the street is the subdistrict office above a community.

// rollReaderRoles may read who is on a roll and how they voted without organising the vote, because an
// audit needs that.
var rollReaderRoles = []procedure.Role{procedure.Auditor}

// loadedPoll is a poll loaded for one request, with its case and the caller's rights.
type loadedPoll struct {
	kase         record.Case
	proc         procedure.Procedure
	poll         ballot.Poll
	who          *access.Principal // the caller, limited to the posts that see the case
	actor        procedure.Actor   // the post in which the person acts, and for whom
	isOrganiser  bool              // the person's post organises the vote
	isClerk      bool              // the organiser has named the person for the clerical work
	wasClerk     bool              // the person, who is no organiser, is or has been named so
	barred       string            // why the person, although named so, may not work on this vote
	canEnter     bool              // the person may enter what came in on paper or at the door
	entersByPost bool              // the person may do so because of a post
}

// loadPoll reads the poll of a case. If the session cannot see the case, the poll is not found.
func (h *Handlers) loadPoll(ctx context.Context, number string) (loadedPoll, error) {
	kase, err := h.Access.VisibleCase(ctx, number)
	if err != nil {
		return loadedPoll{}, err
	}

	of, _ := h.Cases.Procedure(kase.Kind)
	m := loadedPoll{kase: kase, proc: of}
	if m.poll, err = h.Store.Poll(ctx, number); err != nil {
		return loadedPoll{}, err
	}
	if m.who, err = h.Access.ForCase(ctx, access.From(ctx), number); err != nil {
		return loadedPoll{}, err
	}

	units := m.who.Units()
	seats := m.who.Seats(kase.Kind)
	if m.actor, m.isOrganiser = access.FindVoteActor(seats, of.Organisers, m.poll.Unit, units); m.isOrganiser {
		m.canEnter, m.entersByPost = true, true
		if m.actor.For != "" {
			_, m.isClerk, err = h.Cases.ClerkActor(ctx, kase)
			m.isClerk = m.isClerk && describeLimit(m.poll) == ""
		}
		return m, err
	}

	m.actor, m.entersByPost = access.FindVoteActor(seats, access.Enterers(of), m.poll.Unit, units)
	m.canEnter = m.entersByPost
	err = h.addClerkRights(ctx, &m)
	return m, err
}

// doesClericalWork reports whether the caller works on the roll, the letters and the days of the vote.
func (m loadedPoll) doesClericalWork() bool { return m.isOrganiser || m.isClerk }

// namesHelpers reports whether the caller names canvassers and enterers. A deputy does not, because their rights would
// outlast the delegation.
func (m loadedPoll) namesHelpers() bool { return m.isClerk || (m.isOrganiser && m.actor.For == "") }

// errBarred returns the error for a clerk who may not work on this vote.
func (m loadedPoll) errBarred() error {
	return procedure.Errorf(procedure.Forbidden, "poll.no_clerk", "%s", m.barred)
}

// refuseWithoutRole returns the error for a user who has none of the roles at the organising unit or its street, and is
// no clerk of the vote.
func (m loadedPoll) refuseWithoutRole(roles []procedure.Role) error {
	if m.barred != "" {
		return m.errBarred()
	}

	var titles []string
	for _, r := range roles {
		titles = record.AppendOnce(titles, r.Title())
	}
	return procedure.Errorf(procedure.Forbidden, "poll.forbidden",
		"此操作仅限本次表决的经办人，以及组织单位或所在街道的以下岗位办理：%s。请联系%s。",
		strings.Join(titles, "、"), procedure.Holder{UnitName: m.kase.UnitName, Role: m.kase.InitiatorRole}.Post())
}

// loadForClericalWork loads a poll, and refuses a caller who is neither its organiser nor a clerk.
func (h *Handlers) loadForClericalWork(ctx context.Context, number string) (loadedPoll, error) {
	m, err := h.loadPoll(ctx, number)
	if err == nil && !m.doesClericalWork() {
		return m, m.refuseWithoutRole(m.proc.Organisers)
	}
	return m, err
}

// loadForBallotEntry loads a poll, and refuses a caller who may not enter its paper ballots.
func (h *Handlers) loadForBallotEntry(ctx context.Context, number string) (loadedPoll, error) {
	m, err := h.loadPoll(ctx, number)
	if err == nil && !m.canEnter {
		return m, m.refuseWithoutRole(access.Enterers(m.proc))
	}
	return m, err
}

// loadForPostOrNamed loads a poll for a caller whose post enters its ballots, or for whom isNamed is true. The latter
// need not see the case.
func (h *Handlers) loadForPostOrNamed(
	ctx context.Context, number string, isNamed func(ballot.Poll, string) bool,
) (loadedPoll, error) {
	m, refusal := h.loadForBallotEntry(ctx, number)
	if procedure.AsError(refusal) == nil {
		return m, refusal
	}

	who := access.From(ctx)
	p, err := h.Store.Poll(ctx, number)
	if err != nil && procedure.AsError(err) == nil {
		return m, err
	}
	if !isNamed(p, who.User.ID) {
		return m, refusal
	}

	kase, err := h.Reader.Case(ctx, access.Everything, number)
	of, _ := h.Cases.Procedure(kase.Kind)
	return loadedPoll{kase: kase, proc: of, poll: p, who: who, actor: who.Actor()}, err
}

// isCanvasser reports whether a user is a canvasser of a poll that is not over. A canvasser collects votes at the door.
func isCanvasser(p ballot.Poll, user string) bool {
	return isRunning(p) && hasUser(p.Canvassers, user)
}

// isNamedEnterer reports whether the organiser of a poll that is not over has named a user to enter its paper ballots.
func isNamedEnterer(p ballot.Poll, user string) bool {
	return isRunning(p) && hasUser(p.Enterers, user)
}

func hasUser(people []ballot.Canvasser, user string) bool {
	return slices.ContainsFunc(people, func(c ballot.Canvasser) bool { return c.User == user })
}

// loadForRollAccess loads a poll, and refuses if the caller may not read who is on its roll or that
// data has been erased.
func (h *Handlers) loadForRollAccess(ctx context.Context, number string) (loadedPoll, error) {
	m, err := h.loadPoll(ctx, number)
	switch {
	case err != nil:
		return m, err
	case m.poll.Anonymous:
		return m, errErased
	case m.canReadRoll():
		return m, nil
	case m.barred != "":
		return m, m.errBarred()
	}
	return m, procedure.Errorf(procedure.Forbidden, "poll.persons",
		"清册和表决票涉及个人信息，仅限本次表决的经办人，以及%s查看。", nameChoiceReaders())
}

// loadForChoiceAccess is loadForRollAccess for what a clerk may not read.
func (h *Handlers) loadForChoiceAccess(ctx context.Context, number string) (loadedPoll, error) {
	m, err := h.loadForRollAccess(ctx, number)
	if err == nil && !m.readsChoices() {
		return m, procedure.Errorf(procedure.Forbidden, "poll.persons", "该内容仅限%s查看，经办人无法查看。", nameChoiceReaders())
	}
	return m, err
}

var errErased = procedure.Errorf(procedure.NotFound, "roll.erased", "保存期满，名单上的个人信息已删除。")

// canReadRoll reports whether the caller may read who is on the roll, and who has voted.
func (m loadedPoll) canReadRoll() bool { return m.isClerk || m.readsChoices() }

// readsChoices reports whether the caller may read each voter's choice, once it is no longer secret.
func (m loadedPoll) readsChoices() bool { return m.entersByPost || m.who.Has(rollReaderRoles...) }

// hidesChoices reports whether the choices are secret from the caller now.
func (m loadedPoll) hidesChoices() bool { return !m.readsChoices() || areChoicesSecret(m.poll) }

// CheckBallotFileAccess returns an error unless the session may read an attachment of a vote's ballot. A photo of a
// ballot shows the choice, so it refuses everybody while choices are secret. The uploader is exempt, but a present or
// former clerk only until the entry of ballots has ended.
func (h *Handlers) CheckBallotFileAccess(ctx context.Context, number string, isUploader bool) error {
	if isUploader {
		m, err := h.loadPoll(ctx, number)
		if err != nil || !m.wasClerk || isRunning(m.poll) {
			return err
		}
	}

	m, err := h.loadForChoiceAccess(ctx, number)
	if err == nil && areChoicesSecret(m.poll) {
		err = procedure.Errorf(procedure.NotFound, "attachment.not_found",
			"开票前不公开各户的表决意见，表决票照片在开票后方可查看。")
	}
	return err
}

// isRunning reports whether a poll is being prepared, is open, or still takes paper ballots after its close.
func isRunning(p ballot.Poll) bool { return p.State == ballot.Preparing || p.TakesPapers() }

// areChoicesSecret reports whether all choices are secret now: while ballots are entered after the close and, if
// p.Hidden is set, also before the close. A hidden poll that was voided without a result stays secret; otherwise a user
// could end a vote to read its choices.
func areChoicesSecret(p ballot.Poll) bool {
	return p.Entering || (p.Hidden && (isRunning(p) || (p.State == ballot.Void && p.Result == nil)))
}

// isPrintable reports whether letters and ballot papers may be printed: the roll is frozen (final), and the vote is
// not over and is held here, not on another platform.
func isPrintable(p ballot.Poll) bool {
	return p.Frozen && isRunning(p) && !p.Entering && p.Platform == ""
}

// rights returns what the session may do to the vote now. The store may still refuse.
func (m loadedPoll) rights() PollRights {
	p := m.poll
	open := p.State == ballot.Open
	works := m.doesClericalWork()
	return PollRights{
		People:     m.canReadRoll() && !p.Anonymous,
		Choices:    m.readsChoices() && !p.Anonymous,
		Table:      m.readsChoices() && !p.Anonymous && isExportable(p),
		Barred:     m.barred,
		Import:     works && p.State == ballot.Preparing && !p.Frozen,
		Letters:    works && isPrintable(p),
		Enter:      m.canEnter && p.TakesPapers(),
		Remind:     works && open,
		Door:       p.TakesPapers() && (m.canEnter || isCanvasser(p, m.who.User.ID)),
		Canvassers: m.namesHelpers() && isRunning(p) && p.Platform == "",
		Paper:      p.TakesPapers() && isNamedEnterer(p, m.who.User.ID),
		Resume:     p.Held && m.who.Has(procedure.Admin),
		Objections: works && p.State != ballot.Void,
		Object:     m.canEnter && p.TakesResultObjections(),
		Answer:     m.isOrganiser && p.State != ballot.Void,
		Certify:    works && p.Platform != "" && p.Result == nil && p.State != ballot.Void,
	}
}
