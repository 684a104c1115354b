package feedback

import (
	"context"
	"crypto/rand"
	"slices"
	"strings"
	"time"
	"unicode"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// Limits for one writer. maxWaiting applies to each desk separately, so silent administrators cannot block a
// complaint about them.
const (
	perDay     = 5
	maxWaiting = 10
)

// FeedbackInput is a new complaint or suggestion.
type FeedbackInput struct {
	Kind  string              `json:"kind" enum:"complaint,suggestion"`
	Desk  record.FeedbackDesk `json:"desk"`
	About string              `json:"about,omitempty" maxLength:"64" doc:"one of the desks' people, who must neither read nor answer it"`
	Text  string              `json:"text" maxLength:"2000" text:"lines"`
}

// FeedbackAnswer is the answer to a complaint or suggestion.
type FeedbackAnswer struct {
	Text string `json:"text" maxLength:"2000" text:"lines"`
}

// FeedbackView is a complaint or suggestion as its writer and its readers see it.
type FeedbackView struct {
	record.Feedback
	UnitName string `json:"unit_name"`
	Days     int    `json:"days" doc:"the number of calendar days that the feedback has waited, until today or until it was closed"`
	Stranded bool   `json:"stranded,omitempty" doc:"whether the feedback waits, and nobody holds a post that could answer it"`
}

// FeedbackReader is a person who answers at a desk.
type FeedbackReader struct {
	Desk record.FeedbackDesk `json:"desk"`
	User string              `json:"user"`
	Name string              `json:"name"`
	Post string              `json:"post" doc:"the person's post, as unit and title"`
}

// FeedbackDesks says who would read the caller's feedback, and how long it is kept.
type FeedbackDesks struct {
	Readers  []FeedbackReader `json:"readers"`
	KeepDays int              `json:"keep_days" doc:"the number of days for which feedback is kept after it is closed; 0: for ever"`
}

// FeedbackCount is the number of complaints and suggestions that wait for the caller.
type FeedbackCount struct {
	Waiting int64 `json:"waiting"`
}

type receivedInput struct {
	rest.Paging
	State record.FeedbackState `query:"state" enum:"waiting,answered" default:"waiting"`
}

type listReply = rest.Reply[record.Page[FeedbackView]]

// cleanText trims a text, and refuses one without a letter or digit.
func cleanText(text string) (string, error) {
	if !strings.ContainsFunc(text, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }) {
		return "", procedure.Invalidf("feedback.blank", "请填写内容，不得仅含空格或标点。")
	}
	return strings.TrimSpace(text), nil
}

// daysBetween counts the midnights between two times. It returns 0 if to is before from.
func daysBetween(from, to time.Time) int {
	return max(0, int(calendar.DateOf(to).Start().Sub(calendar.DateOf(from).Start())/(24*time.Hour)))
}

// view returns f for display, with the days that it has waited and whether it is open with nobody in r
// who could answer it.
func (s *Service) view(r roster, f record.Feedback) FeedbackView {
	v := FeedbackView{Feedback: f, UnitName: r.units[f.Unit].Name}
	if f.ClosedAt != nil {
		v.Days = daysBetween(f.At, *f.ClosedAt)
	} else {
		v.Days, v.Stranded = daysBetween(f.At, s.Clock.Now()), len(r.readers(f)) == 0
	}
	return v
}

// list returns one page of the feedback that matches a filter.
func (s *Service) list(ctx context.Context, r roster, f record.FeedbackFilter, p rest.Paging) (*listReply, error) {
	f.After, f.Limit = p.After, p.Limit
	found, err := s.Store.Feedback(ctx, f)
	page := record.Page[FeedbackView]{Items: []FeedbackView{}, Next: found.Next}
	for _, one := range found.Items {
		page.Items = append(page.Items, s.view(r, one))
	}
	return rest.Answer(page), err
}

// find returns the feedback with an id, or ErrNotFound if there is none that also matches f.
func (s *Service) find(ctx context.Context, f record.FeedbackFilter, id string) (record.Feedback, error) {
	f.ID, f.Limit = id, 1
	page, err := s.Store.Feedback(ctx, f)
	switch {
	case err != nil:
		return record.Feedback{}, err
	case len(page.Items) == 0:
		return record.Feedback{}, procedure.ErrNotFound
	}
	return page.Items[0], nil
}

func (s *Service) listOwn(ctx context.Context, in *rest.Paging) (*listReply, error) {
	r, err := s.loadRoster(ctx)
	if err != nil {
		return nil, err
	}
	return s.list(ctx, r, record.FeedbackFilter{User: access.From(ctx).User.ID}, *in)
}

func (s *Service) listReceived(ctx context.Context, in *receivedInput) (*listReply, error) {
	r, err := s.loadRoster(ctx)
	if err != nil {
		return nil, err
	}
	f := r.receivedFilter(access.From(ctx).User.ID)
	f.State = in.State
	return s.list(ctx, r, f, in.Paging)
}

func (s *Service) countUnansweredReceived(ctx context.Context, _ *rest.None) (*rest.Reply[FeedbackCount], error) {
	r, err := s.loadRoster(ctx)
	if err != nil {
		return nil, err
	}
	f := r.receivedFilter(access.From(ctx).User.ID)
	f.State = record.FeedbackWaiting
	n, err := s.Store.CountFeedback(ctx, f)
	return rest.Answer(FeedbackCount{Waiting: n}), err
}

// listReaders returns the administrators and the oversight officers who would read the caller's feedback.
func (s *Service) listReaders(ctx context.Context, r roster) ([]FeedbackReader, error) {
	who, all := access.From(ctx), []FeedbackReader{}
	for _, desk := range []record.FeedbackDesk{record.DeskAdmin, record.DeskOversight} {
		for _, p := range r.readers(record.Feedback{Desk: desk, Unit: who.Active.Unit, User: who.User.ID}) {
			users, err := s.Store.Users(ctx, record.UserFilter{ID: p.User})
			if err != nil {
				return nil, err
			}
			for _, u := range users {
				all = append(all, FeedbackReader{
					Desk: desk,
					User: u.ID,
					Name: u.Name,
					Post: p.UnitName + "·" + p.Title(),
				})
			}
		}
	}
	return all, nil
}

// listDesks returns who would read the caller's feedback, and how long it is kept.
func (s *Service) listDesks(ctx context.Context, _ *rest.None) (*rest.Reply[FeedbackDesks], error) {
	r, err := s.loadRoster(ctx)
	if err != nil {
		return nil, err
	}
	readers, err := s.listReaders(ctx, r)
	return rest.Answer(FeedbackDesks{Readers: readers, KeepDays: s.KeepDays}), err
}

// createFeedback stores feedback and notifies its nearest readers. It refuses if nobody could answer, or beyond
// perDay or maxWaiting.
func (s *Service) createFeedback(ctx context.Context, in *rest.Body[FeedbackInput]) (*rest.Reply[FeedbackView], error) {
	text, err := cleanText(in.Body.Text)
	if err != nil {
		return nil, err
	}

	r, err := s.loadRoster(ctx)
	if err != nil {
		return nil, err
	}
	who, now := access.From(ctx), s.Clock.Now()

	f := record.Feedback{
		ID:       now.In(calendar.Zone).Format("20060102-") + rand.Text()[:8],
		Kind:     in.Body.Kind,
		Desk:     in.Body.Desk,
		State:    record.FeedbackWaiting,
		Unit:     who.Active.Unit,
		User:     who.User.ID,
		UserName: who.User.Title(),
		About:    in.Body.About,
		Text:     text,
		At:       now,
	}
	if f.About != "" {
		people, err := s.listReaders(ctx, r)
		if err != nil {
			return nil, err
		}
		i := slices.IndexFunc(people, func(p FeedbackReader) bool { return p.User == f.About })
		if i < 0 {
			return nil, procedure.Invalidf("feedback.about", "所选回避人员不在该受理方的答复人员名单中，请刷新页面重新选择。")
		}
		f.AboutName = people[i].Name
	}

	readers := r.readers(f)
	if len(readers) == 0 {
		return nil, procedure.Conflictf("feedback.nobody",
			"除您本人和回避人员外，该受理方无人可答复，未能提交。请改选另一受理方；如均无人可答复，请直接向上级单位反映。")
	}

	tell := addressToHolders(notify.Message{
		Source: "feedback." + f.ID,
		Kind:   notify.Feedback,
		At:     now,
		Title:  f.ID,
	}, r.nearestReaders(readers))

	view := s.view(r, f)
	return rest.Answer(view), s.Store.AddFeedback(ctx, f, record.FeedbackLimits{
		PerDay:  perDay,
		Waiting: maxWaiting,
	}, tell)
}

// withdrawFeedback withdraws the caller's own unanswered feedback, and erases its text.
func (s *Service) withdrawFeedback(ctx context.Context, in *rest.IDPath) (*rest.Done, error) {
	f, err := s.find(ctx, record.FeedbackFilter{User: access.From(ctx).User.ID}, in.ID)
	if err != nil {
		return nil, err
	}
	return &rest.Done{}, s.Store.WithdrawFeedback(ctx, f.ID, s.Clock.Now())
}

// answerFeedback stores the answer to feedback that the caller has received, and notifies its writer.
func (s *Service) answerFeedback(ctx context.Context, in *rest.IDBody[FeedbackAnswer]) (*rest.Done, error) {
	text, err := cleanText(in.Body.Text)
	if err != nil {
		return nil, err
	}

	r, err := s.loadRoster(ctx)
	if err != nil {
		return nil, err
	}
	f, err := s.find(ctx, r.receivedFilter(access.From(ctx).User.ID), in.ID)
	if err != nil {
		return nil, err
	}

	ctx = access.Prefer(ctx, func(p record.Post) bool { return r.covers(p, f) })
	who, now := access.From(ctx), s.Clock.Now()
	by := who.User.Name + "（" + who.Active.UnitName + "·" + who.Active.Title() + "）"

	tell := addressToHolders(notify.Message{
		Source: "feedback." + f.ID + ".answer",
		Kind:   notify.FeedbackAnswer,
		At:     now,
		Title:  f.ID,
	}, []record.Post{{Unit: f.Unit, User: f.User}})
	return &rest.Done{}, s.Store.AnswerFeedback(ctx, f.ID, text, by, now, tell)
}
