package polls

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/notify"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// This file serves door-to-door voting, in which a canvasser visits a voter at home and enters the ballot, and a
// second person confirms it.

// DoorView is what a user needs to enter ballots at the door or from paper. It contains nothing of the roll.
type DoorView struct {
	Number       string             `json:"number"`
	Title        string             `json:"title"`
	Question     string             `json:"question"`
	Told         string             `json:"told" doc:"the text that voters are shown before they choose"`
	Proxies      int64              `json:"proxies"`
	Open         bool               `json:"open" doc:"whether ballots can be entered now"`
	Entering     bool               `json:"entering" doc:"the vote has closed: only ballots received before that are entered"`
	NeedsReceipt bool               `json:"needs_receipt,omitempty" doc:"whether paper replaces a web ballot without a signed list"`
	Witnesses    []ballot.Canvasser `json:"witnesses" doc:"the people whom the caller may name as the witness"`
	Waiting      []string           `json:"waiting" doc:"numbers of the ballots that wait for an entry by the caller"`

	SpoiledAbstains bool `json:"spoiled_abstains,omitempty" doc:"whether a signed ballot whose choice cannot be read is entered as an abstention"`
}

const maxSearchedSheets = 2000

// doorPage returns the console path of the page for a poll's door ballots.
func doorPage(number string) string { return "/polls/" + url.PathEscape(number) + "/door" }

func newDoorView(p ballot.Poll) DoorView {
	return DoorView{
		Number:       p.Number,
		Title:        p.Title,
		Question:     p.Question,
		Told:         describeReadersAtDoor(p),
		Proxies:      p.Proxies,
		Open:         p.TakesPapers(),
		Entering:     p.Entering,
		NeedsReceipt: p.NeedsReceipt(),
		Witnesses:    []ballot.Canvasser{},
		Waiting:      []string{},

		SpoiledAbstains: p.CountsSpoiled(),
	}
}

// Door returns the data of the page for door-to-door ballots: the question, the possible witnesses and the
// ballots to confirm.
func (h *Handlers) Door(ctx context.Context, in *PollPath) (*rest.Reply[DoorView], error) {
	m, err := h.loadForPostOrNamed(ctx, in.Number, isCanvasser)
	if err != nil {
		return nil, err
	}

	p, me := m.poll, m.actor.User
	v := newDoorView(p)
	witnesses, err := h.loadPostsAndNamed(ctx, m, m.poll.Canvassers)
	if err != nil {
		return nil, err
	}

	for _, u := range witnesses {
		if u.ID != me {
			v.Witnesses = append(v.Witnesses, ballot.Canvasser{User: u.ID, Name: u.Name})
		}
	}

	sheets, err := h.Store.WaitingPapers(ctx, p.Number, maxSearchedSheets)
	if err != nil {
		return nil, err
	}

	for _, s := range sheets {
		if nextDoorEnterer(s.PaperBallot) == me ||
			(s.State == ballot.PaperDifferent && s.Channel == ballot.Door && s.First.By == me) {
			v.Waiting = append(v.Waiting, s.Voter)
		}
	}

	return rest.Answer(v), nil
}

// nextDoorEnterer returns the account that has to enter a waiting door ballot next; empty if none is known.
func nextDoorEnterer(s ballot.PaperBallot) string {
	if s.First.By != s.WitnessUser {
		return s.WitnessUser
	}
	if len(s.Past) > 0 && s.Past[0].By != s.WitnessUser { // the witness was the first to enter it anew
		return s.Past[0].By
	}
	return ""
}

// loadPostsAndNamed returns the accounts whose posts enter the ballots of a poll, its clerks, and those of named that
// have a post.
func (h *Handlers) loadPostsAndNamed(
	ctx context.Context, m loadedPoll, named []ballot.Canvasser,
) ([]record.User, error) {
	units, err := h.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	clerks, err := h.loadClerks(ctx, m.kase, m.poll)
	if err != nil {
		return nil, err
	}

	var filters []record.UserFilter
	for unit := range strings.FieldsFuncSeq(units[m.poll.Unit].Path, func(r rune) bool { return r == '/' }) {
		filters = append(filters, record.UserFilter{Unit: unit, InUse: true})
	}
	for _, c := range slices.Concat(named, clerks) {
		filters = append(filters, record.UserFilter{ID: c.User, InUse: true})
	}

	enters := func(p record.Post) bool { return access.Serves(p, access.Enterers(m.proc), m.poll.Unit, units) }
	var witnesses []record.User
	for _, f := range filters {
		users, err := h.Reader.Users(ctx, f)
		if err != nil {
			return nil, err
		}
		for _, u := range users {
			listed := slices.ContainsFunc(witnesses, func(w record.User) bool { return w.ID == u.ID })
			if !listed && ((f.ID != "" && h.holdsPost(u, access.AnyPost)) || h.holdsPost(u, enters)) {
				witnesses = append(witnesses, u)
			}
		}
	}

	return witnesses, nil
}

// holdsPost reports whether a user holds a confirmed post today that satisfies match.
func (h *Handlers) holdsPost(u record.User, match func(record.Post) bool) bool {
	return slices.ContainsFunc(u.Posts, func(p record.Post) bool { return h.isHeldToday(p) && match(p) })
}

func (h *Handlers) isHeldToday(p record.Post) bool {
	today := h.Clock.Today()
	return !p.Waits && p.From <= today && !p.Ended(today)
}

// CastAtDoor records a ballot collected at the door. It needs a photo of the signed sheet and counts only once a
// witness has confirmed it from their own account. A proxy ballot needs a second person, as on paper.
func (h *Handlers) CastAtDoor(ctx context.Context, in *rest.CaseBody[DoorInput]) (*rest.Reply[DoorResult], error) {
	m, err := h.loadForPostOrNamed(ctx, in.Number, isCanvasser)
	if err != nil {
		return nil, err
	}

	files, err := h.Cases.UsableFiles(ctx, ballot.AttachmentIDs(in.Body.Files, in.Body.Signed))
	if err != nil {
		return nil, err
	}

	var witness procedure.Actor
	if in.Body.Witness != "" || in.Body.WitnessUser != "" { // otherwise it is the witness who confirms
		if !slices.ContainsFunc(files, isPicture) {
			return nil, procedure.Invalidf("poll.photo", "入户收票须附签名表决票的照片（png 或 jpg）。")
		}
		if witness, err = h.findWitness(ctx, m, in.Body); err != nil {
			return nil, err
		}
	}

	sheet, receipt, err := h.enterPaper(ctx, m, ballot.Cast{
		Number:   in.Number,
		Voter:    in.Body.Voter,
		Choice:   in.Body.Choice,
		Channel:  ballot.Door,
		Request:  requestKey(m.actor.User, rest.CallOf(ctx).Key),
		By:       m.actor,
		Second:   witness,
		Proxy:    in.Body.Proxy,
		Files:    in.Body.Files,
		Signed:   in.Body.Signed,
		Received: in.Body.Received,
		DoorOnly: !m.canEnter,
	})
	if err != nil {
		return nil, err
	}

	if witness.User != "" && sheet.Waiting() {
		h.notifyWitness(ctx, m, witness, sheet.Voter)
	}
	out := DoorResult{Sheet: m.coverPaper(sheet, false)}
	if receipt != nil {
		out.ReceiptView = h.receiptView(ctx, *receipt)
	}

	return rest.Answer(out), nil
}

// findWitness returns the witness whom the request names. It returns an error if that is the caller or somebody who may
// not be a witness. If several possible witnesses have that name, it returns an Actor with the name and no account.
func (h *Handlers) findWitness(ctx context.Context, m loadedPoll, in DoorInput) (procedure.Actor, error) {
	named := func(u record.User) bool {
		return u.ID == in.WitnessUser || (in.WitnessUser == "" && u.Name == in.Witness)
	}
	if named(access.From(ctx).User) {
		return procedure.Actor{}, procedure.Invalidf("poll.witness", "见证人不得为录入人本人。")
	}

	users, err := h.loadPostsAndNamed(ctx, m, m.poll.Canvassers)
	if err != nil {
		return procedure.Actor{}, err
	}

	users = slices.DeleteFunc(users, func(u record.User) bool { return !named(u) })
	switch len(users) {
	case 0:
		return procedure.Actor{}, procedure.Invalidf("poll.witness",
			"「%s」不得担任见证人。见证人须为本社区或街道有表决票录入权限的人员，或组织者指定的入户人员。",
			cmp.Or(in.WitnessUser, in.Witness))
	case 1:
		return procedure.Actor{User: users[0].ID, Name: users[0].Name}, nil
	}

	return procedure.Actor{Name: in.Witness}, nil
}

func isPicture(a record.Attachment) bool { return a.Type == "image/png" || a.Type == "image/jpeg" }

// notifyWitness asks a witness to confirm door ballots, at most once a day. The ballot is stored, so a
// failure is only logged.
func (h *Handlers) notifyWitness(ctx context.Context, m loadedPoll, witness procedure.Actor, voter string) {
	to := procedure.Holder{Unit: m.poll.Unit, User: witness.User, UserName: witness.Name}
	message := h.newMessage(m.kase, "witness."+witness.User+"."+h.Clock.Today(), to)
	message.Subject = "请确认入户票"
	message.Remark = m.actor.Name + "录入了由您见证的 " + voter +
		" 号入户票。请对照原票复录，复录后方可计票。今日新增的入户票将在同一页面列出。"
	message.Page = doorPage(m.poll.Number)
	if err := h.Messages.QueueMessages(ctx, []notify.Message{message}); err != nil {
		h.Logger.WarnContext(ctx, "the witness of a door ballot was not told", "case", m.poll.Number, "error", err)
	}
}
