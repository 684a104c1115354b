package api

import (
	"context"
	"slices"
	"strings"

	"gongzhi/features/polls/ballot"
	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// CanvassersInput names the people who may take ballots at the door, or those who may enter paper ballots.
type CanvassersInput struct {
	Users []string `json:"users" maxItems:"200" doc:"their accounts"`
}

// errand is work on a poll for which the organiser names people, and the message that tells them.
type errand struct {
	occasion, subject, remark, page string
	save                            func(ctx context.Context, number string, people []ballot.Canvasser) error
}

// NameCanvassers replaces the people who may take a poll's ballots at the door.
func (h *Handlers) NameCanvassers(ctx context.Context, in *rest.CaseBody[CanvassersInput]) (*rest.Done, error) {
	return h.namePeople(ctx, in, errand{
		occasion: "canvasser.", subject: "请您入户收票", page: doorPage(in.Number), save: h.Store.NameCanvassers,
		remark: "指定您上门收票。表决期间两人同去，拍下签名的表决票，各录一遍。",
	})
}

// NameEnterers replaces the people who may enter a poll's paper ballots.
func (h *Handlers) NameEnterers(ctx context.Context, in *rest.CaseBody[CanvassersInput]) (*rest.Done, error) {
	return h.namePeople(ctx, in, errand{
		occasion: "enterer.", subject: "请您录入纸质票", page: paperPage(in.Number), save: h.Store.NameEnterers,
		remark: "指定您录入纸质票。每张票由两个人对照原票各录一遍，一致才计票。",
	})
}

// namePeople replaces the people of an errand and notifies each of them once. It refuses an account that holds no post
// in the district.
func (h *Handlers) namePeople(ctx context.Context, in *rest.CaseBody[CanvassersInput], work errand) (*rest.Done, error) {
	m, err := h.loadAsOrganiser(ctx, in.Number)
	if err != nil {
		return nil, err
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
			return nil, procedure.Invalidf("poll.canvasser", "本区没有在用的账号「%.64s」。", id)
		}
		people = append(people, ballot.Canvasser{User: id, Name: users[0].Name})
		message := h.newMessage(m.kase, work.occasion+id, procedure.Holder{Unit: m.poll.Unit, User: id, UserName: users[0].Name})
		message.Subject, message.Remark, message.Page = work.subject, m.actor.Name+work.remark, work.page
		messages = append(messages, message)
	}
	if err := work.save(ctx, in.Number, people); err != nil {
		return nil, err
	}
	return &rest.Done{}, h.Messages.QueueMessages(ctx, messages)
}
