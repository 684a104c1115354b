package polls

import (
	"context"
	"net/url"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/notify"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// The organiser of a poll can name helpers: canvassers, who collect ballots door to door, and enterers, who type in
// paper ballots. This file replaces these two lists and notifies the people on them.

// CanvassersInput names the people who may take ballots at the door, or those who may enter paper ballots.
type CanvassersInput struct {
	Users []string `json:"users" maxItems:"200" doc:"the accounts of the people who are named"`
	rest.Revised
}

// namedList says how a list of people whom the organiser names is stored, and which message they get.
type namedList struct {
	occasion, subject, remark, page string
	stored                          func(ballot.Poll) []ballot.Canvasser
	save                            func(ctx context.Context, number string, people []ballot.Canvasser) error
}

// NameCanvassers replaces the people who may take a poll's ballots at the door.
func (h *Handlers) NameCanvassers(ctx context.Context, in *rest.CaseBody[CanvassersInput]) (*rest.Done, error) {
	return h.namePeople(ctx, in, namedList{
		occasion: "canvasser.",
		subject:  "请您入户收票",
		page:     doorPage(in.Number),
		stored:   func(p ballot.Poll) []ballot.Canvasser { return p.Canvassers },
		save:     h.Store.NameCanvassers,
		remark:   "指定您入户收票。请在表决期间两人同行，拍摄已签名的表决票并分别录入。",
	})
}

// NameEnterers replaces the people who may enter a poll's paper ballots.
func (h *Handlers) NameEnterers(ctx context.Context, in *rest.CaseBody[CanvassersInput]) (*rest.Done, error) {
	return h.namePeople(ctx, in, namedList{
		occasion: "enterer.",
		subject:  "请您录入纸质票",
		page:     paperPage(in.Number),
		stored:   func(p ballot.Poll) []ballot.Canvasser { return p.Enterers },
		save:     h.Store.NameEnterers,
		remark:   "指定您录入纸质票。每张票须由两人对照原票分别录入，一致后方可计票。",
	})
}

// namePeople replaces the people of a list and notifies each of them once. It refuses an account that holds no post
// in the district.
func (h *Handlers) namePeople(
	ctx context.Context, in *rest.CaseBody[CanvassersInput], list namedList,
) (*rest.Done, error) {
	m, err := h.loadForClericalWork(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if !m.namesHelpers() {
		return nil, procedure.Errorf(procedure.Forbidden, "poll.forbidden",
			"入户人员和录票人员由组织者本人或经办人指定。")
	}

	units := m.who.Units()
	inDistrict := func(p record.Post) bool {
		return strings.HasPrefix(units[p.Unit].Path, record.AreaOf(units[m.poll.Unit]))
	}

	var people []ballot.Canvasser
	var messages []notify.Message
	for _, id := range slices.Compact(slices.Sorted(slices.Values(in.Body.Users))) {
		users, err := h.Reader.Users(ctx, record.UserFilter{ID: id, InUse: true})
		if err != nil {
			return nil, err
		}
		if id == "" || len(users) == 0 || !h.holdsPost(users[0], inDistrict) {
			return nil, procedure.Invalidf("poll.canvasser", "未找到本区的有效账号「%.64s」。", id)
		}
		people = append(people, ballot.Canvasser{User: id, Name: users[0].Name})
		message := h.newMessage(m.kase, list.occasion+id, procedure.Holder{
			Unit:     m.poll.Unit,
			User:     id,
			UserName: users[0].Name,
		})
		message.Subject = list.subject
		message.Remark = m.actor.Name + list.remark
		message.Page = list.page
		messages = append(messages, message)
	}

	if err := in.Body.Check(revisionOfPeople(list.stored(m.poll)), revisionOfPeople(people)); err != nil {
		return nil, err
	}
	if err := list.save(ctx, in.Number, people); err != nil {
		return nil, err
	}
	return &rest.Done{}, h.Messages.QueueMessages(ctx, messages)
}

func revisionOfPeople(people []ballot.Canvasser) rest.Revised {
	return rest.RevisionOfSet(slicex.Map(people, func(c ballot.Canvasser) string { return c.User }))
}

// PollDuty is work in a vote for which the organiser has named the caller. It is no task, since a task
// would open the case.
type PollDuty struct {
	Title string `json:"title" doc:"the title of the vote"`
	Work  string `json:"work" doc:"入户收票 or 录票"`
	Page  string `json:"page" doc:"the console's page on which it is done"`
	Open  bool   `json:"open" doc:"whether ballots can be entered now"`
}

// Duties lists the caller's work in the votes that are not over.
func (h *Handlers) Duties(ctx context.Context, _ *rest.None) (*rest.Reply[record.Page[PollDuty]], error) {
	polls, err := h.Store.RunningPolls(ctx)
	me := access.From(ctx).User.ID
	var duties []PollDuty
	for _, p := range polls {
		if isCanvasser(p, me) {
			duties = append(duties, PollDuty{
				Title: p.Title,
				Work:  "入户收票",
				Page:  doorPage(p.Number),
				Open:  p.TakesPapers(),
			})
		}
		if isNamedEnterer(p, me) {
			duties = append(duties, PollDuty{
				Title: p.Title,
				Work:  "录票",
				Page:  paperPage(p.Number),
				Open:  p.TakesPapers(),
			})
		}
	}

	return rest.Answer(record.Page[PollDuty]{Items: duties}), err
}

// paperPage returns the console path of the page on which named people enter paper ballots.
func paperPage(number string) string { return "/polls/" + url.PathEscape(number) + "/paper" }

// PaperEntry returns the data of that page: the question, and the paper ballots whose next entry the caller may make.
func (h *Handlers) PaperEntry(ctx context.Context, in *PollPath) (*rest.Reply[DoorView], error) {
	m, err := h.loadForPostOrNamed(ctx, in.Number, isNamedEnterer)
	if err != nil {
		return nil, err
	}
	v := newDoorView(m.poll)
	sheets, err := h.Store.WaitingPapers(ctx, in.Number, maxSearchedSheets)
	for _, s := range sheets {
		if s.Channel != ballot.Door && s.Admits(m.actor.User, m.actor.Name) {
			v.Waiting = append(v.Waiting, s.Voter)
		}
	}
	return rest.Answer(v), err
}
