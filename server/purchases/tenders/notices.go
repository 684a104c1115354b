package tenders

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/placement"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// Some notices of a purchase must also be published outside this system, for example on a procurement website. A
// placement records where and when that happened. This file lists and records placements.

// CasePlacements are the notices of a case, with where they appeared outside.
type CasePlacements struct {
	May       bool           `json:"may" doc:"the session may record a placement"`
	Today     string         `json:"today" doc:"today's date, as YYYY-MM-DD"`
	NoAddress bool           `json:"no_address,omitempty" doc:"whether no public address is set, so notices and documents leave a blank for it"`
	Notices   []PlacedNotice `json:"notices" doc:"the case's notices, oldest first"`
}

// PlacedNotice is a notice with its placements.
type PlacedNotice struct {
	ID       string          `json:"id"`
	Title    string          `json:"title"`
	Label    string          `json:"label" doc:"the title, with what tells the notice from others of that title"`
	Copy     string          `json:"copy" doc:"title and text, to paste into the official platform"`
	Required bool            `json:"required" doc:"the law wants it in the designated medium"`
	Late     string          `json:"late,omitempty" doc:"a note that the notice appeared on the official platform after the day from which a period was counted"`
	Short    bool            `json:"short,omitempty" doc:"whether the period that late concerns is not kept, or has yet to be waited out"`
	Current  *PlacementView  `json:"current,omitempty"`
	History  []PlacementView `json:"history" doc:"every record, oldest first"`
}

// PlacementView is one record of a placement.
type PlacementView struct {
	Medium string    `json:"medium"`
	Where  string    `json:"where"`
	Link   string    `json:"link,omitempty" doc:"the place of publication, if that is an http or https address"`
	Day    string    `json:"day,omitempty" doc:"the day of publication, as YYYY-MM-DD; absent in a retraction"`
	Text   string    `json:"text"`
	By     string    `json:"by"`
	At     time.Time `json:"at"`
}

// PlacementEntry records, corrects or retracts where a notice appeared.
type PlacementEntry struct {
	Notice  string        `json:"notice" minLength:"1" maxLength:"100"`
	Medium  string        `json:"medium,omitempty" maxLength:"60"`
	Where   string        `json:"where,omitempty" maxLength:"500" doc:"a web address, or a reference"`
	Day     calendar.Date `json:"day,omitzero" required:"false"`
	Why     string        `json:"why,omitempty" maxLength:"200" doc:"the reason for the entry; required where the notice has a record already"`
	Retract bool          `json:"retract,omitempty" doc:"the notice has not appeared after all"`
}

// CaseNotices holds the notices of a case, with their publication duties and placements.
type CaseNotices struct {
	Notices []record.Notice
	Duties  map[string]purchases.NoticeDuty
	Records []placement.Placement
	Current map[string]placement.Placement
}

// PublishesNotices reports whether this feature handles the notices of a kind of case.
func (s *Service) PublishesNotices(kind procedure.Kind) bool {
	return s.Hooks[kind].NoticeDuties != nil || s.ServesPurchase(procedure.Procedure{Kind: kind})
}

// LoadNotices returns a case's notices, what the law requires for each, and where each was published. Cases of other
// features get none.
func (s *Service) LoadNotices(ctx context.Context, c record.Case) (p CaseNotices, err error) {
	if !s.PublishesNotices(c.Kind) {
		return p, nil
	}
	if p.Notices, err = s.Cases.CaseNotices(ctx, c.Number); err != nil || len(p.Notices) == 0 {
		return p, err
	}
	if p.Records, err = s.Placements.Placements(ctx, c.Number); err != nil {
		return p, err
	}

	p.Current = placement.Current(p.Records)
	noticeDuties := s.Hooks[c.Kind].NoticeDuties
	if noticeDuties == nil {
		return p, nil
	}

	form, err := s.Reader.CaseForm(ctx, c.Number)
	if err != nil {
		return p, err
	}
	events, err := s.Reader.Events(ctx, c.Number, 0, 0)
	if err != nil {
		return p, err
	}

	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return p, err
	}

	if p.Duties, err = noticeDuties(cal, form, events, placement.Days(p.Records)); err != nil {
		return p, err
	}
	for _, n := range p.Notices { // a correction notice goes where the corrected notice went
		if of, has := p.Duties[n.Corrects]; has {
			p.Duties[n.ID] = purchases.NoticeDuty{Required: of.Required, Early: of.Early}
		}
	}

	return p, nil
}

// invitationMedium returns where and when a notice that invites suppliers was published, or "" if that is not recorded.
// For a lot's excerpt it returns the placement of the project's notice.
func (s *Service) invitationMedium(
	ctx context.Context,
	c record.Case,
	notice string,
) (string, calendar.Date, error) {
	p, err := s.LoadNotices(ctx, c)
	if err != nil {
		return "", calendar.Date{}, err
	}

	if _, placed := p.Current[notice]; !placed && p.Duties[notice].Repeats {
		project, err := s.Reader.Case(ctx, access.Everything, c.Parent)
		if err != nil {
			return "", calendar.Date{}, err
		}
		if p, err = s.LoadNotices(ctx, project); err != nil {
			return "", calendar.Date{}, err
		}
		notice = ""
		for _, n := range p.Notices {
			if p.Duties[n.ID].Invites {
				notice = n.ID
			}
		}
	}

	if placed, is := p.Current[notice]; is {
		return placed.Medium + "（" + placed.Where + "）", placed.Day, nil
	}
	return "", calendar.Date{}, nil
}

func viewPlacement(p placement.Placement) PlacementView {
	return PlacementView{
		Medium: p.Medium,
		Where:  p.Where,
		Link:   p.Link(),
		Day:    p.Day.String(),
		Text:   p.Text(),
		By:     p.By.Title(),
		At:     p.At,
	}
}

// noticePublisher returns the actor as which the session publishes the notices of a case: the buyer or agent of a
// purchase, and otherwise the post that files such cases.
func (s *Service) noticePublisher(ctx context.Context, c record.Case) (procedure.Actor, bool, error) {
	p, _ := s.Cases.Procedure(c.Kind)
	if !s.PublishesNotices(c.Kind) || s.ServesPurchase(p) {
		return s.tenderActor(ctx, c)
	}
	by, may := access.From(ctx).ActorFor(procedure.Holder{Unit: c.Unit, Role: p.Initiator}, c.Kind)
	return by, may, nil
}

// listCasePlacements returns the notices of a visible case, each with where it was published outside.
func (s *Service) listCasePlacements(
	ctx context.Context,
	in *rest.CasePath,
) (*rest.Reply[CasePlacements], error) {
	c, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	p, err := s.LoadNotices(ctx, c)
	if err != nil {
		return nil, err
	}
	out := CasePlacements{Today: s.Clock.Today(), NoAddress: s.PublicURL == "", Notices: []PlacedNotice{}}
	if _, out.May, err = s.noticePublisher(ctx, c); err != nil {
		return nil, err
	}

	for _, n := range p.Notices {
		duty := p.Duties[n.ID]
		v := PlacedNotice{
			ID:       n.ID,
			Title:    n.Title,
			Label:    p.Label(n),
			Required: duty.Required,
			Late:     duty.Late,
			Short:    duty.Short,
			History:  []PlacementView{},
		}
		if v.Copy, err = s.noticeCopy(ctx, n, duty); err != nil {
			return nil, err
		}

		for _, r := range p.Records {
			if r.Notice == n.ID {
				v.History = append(v.History, viewPlacement(r))
			}
		}

		if _, placed := p.Current[n.ID]; placed {
			v.Current = &v.History[len(v.History)-1]
		}
		out.Notices = append(out.Notices, v)
	}

	return rest.Answer(out), nil
}

// recordPlacement stores where a notice was published outside, or a correction or retraction, and then logs it in the
// case. Only the notice's publisher may. A repeated request completes what the first left undone.
func (s *Service) recordPlacement(
	ctx context.Context, in *rest.CaseBody[PlacementEntry],
) (*rest.Reply[CasePlacements], error) {
	c, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	by, may, err := s.noticePublisher(ctx, c)
	if err != nil {
		return nil, err
	}
	if !may {
		return nil, procedure.Errorf(procedure.Forbidden, "placement.forbidden",
			"仅发布公告的单位或其委托的代理机构可登记发布情况。请切换到相应的岗位。")
	}

	p, err := s.LoadNotices(ctx, c)
	if err != nil {
		return nil, err
	}
	at := slices.IndexFunc(p.Notices, func(n record.Notice) bool { return n.ID == in.Body.Notice })
	if at < 0 {
		return nil, procedure.Invalidf("placement.notice", "本办件中未找到该公告，请刷新后重新选择。")
	}

	n := p.Notices[at]
	b := in.Body
	call := rest.CallOf(ctx)

	entry := placement.Placement{
		ID:     idempotency.Digest(call.User, call.Key),
		Notice: n.ID,
		Why:    strings.TrimSpace(b.Why),
		By:     by,
		At:     s.Clock.Now(),
	}

	old, placed := p.Current[n.ID]
	if !b.Retract {
		entry.Medium = strings.TrimSpace(b.Medium)
		entry.Where = strings.TrimSpace(b.Where)
		entry.Day = b.Day
		if err := checkPlacement(c, p.Duties[n.ID], calendar.DateOf(n.From), old, entry); err != nil {
			return nil, err
		}
	}

	switch repeated := slices.ContainsFunc(p.Records, func(r placement.Placement) bool { return r.ID == entry.ID }); {
	case repeated:
	case old.Same(entry):
		return s.listCasePlacements(ctx, &in.CasePath)
	case placed && entry.Why == "":
		return nil, procedure.Invalidf("placement.why", "该公告已登记：%s如需更正，请写明原因。", old.Text())
	}

	if err := s.Placements.AddPlacement(record.ActingAs(ctx, by), c.Number, p.Label(n), entry); err != nil {
		return nil, err
	}
	out, err := s.listCasePlacements(ctx, &in.CasePath)
	if err != nil {
		return nil, err
	}

	text := "《" + p.Label(n) + "》" + entry.Text() + out.Body.Notices[at].Late
	return out, s.Cases.LogPlacement(ctx, call, c, by, text, p.Duties[n.ID].PlacedOn(entry.Day))
}

// checkPlacement validates the placement that replaces old, for a notice that has appeared here on the day posted. Only
// a running case reports and lists a day before the notice's step, so a closed one accepts no new such day.
func checkPlacement(
	c record.Case, duty purchases.NoticeDuty, posted calendar.Date, old, entry placement.Placement,
) error {
	if err := entry.Check(duty.FirstDay(posted), calendar.DateOf(entry.At)); err != nil {
		return err
	}

	reached := cmp.Or(duty.Earliest, posted)
	if !c.State.Open() && entry.Day.Before(reached) && entry.Day != old.Day {
		return procedure.Invalidf("placement.day",
			"办件已结束，发布日期不得早于办件进入该公告环节的日期（%s）。请核对日期和所选公告。", reached.Long())
	}
	return nil
}
