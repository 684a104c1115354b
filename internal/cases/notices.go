package cases

import (
	"context"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// NoticeViews returns marked notices for display: whether each is still open, whether the session may see its case,
// and its public page.
func (s *Service) NoticeViews(ctx context.Context, notices []record.Notice) ([]NoticeView, error) {
	if len(notices) == 0 {
		return []NoticeView{}, nil
	}

	units := access.From(ctx).Units()
	var numbers []string
	for _, n := range notices {
		if n.Case != "" {
			numbers = append(numbers, n.Case)
		}
	}

	visible, err := s.Reader.Visible(ctx, access.From(ctx).Scope, numbers)
	if err != nil {
		return nil, err
	}
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	today := s.Clock.Today()
	views := make([]NoticeView, 0, len(notices))
	for _, n := range notices {
		p, _ := s.Procedure(n.Kind)
		n = s.DisplayedNotice(p, s.concealedNotice(ctx, n))
		v := NoticeView{
			Notice:       n,
			DistrictName: units[n.District].Name,
			Open:         n.Open(today),
			MayObject:    n.MayObject(today),
			CaseVisible:  visible[n.Case],
		}
		v.PublicPage = ObjectionPage(p, n)
		if p.Board != "" {
			v.PublicPage = urlpath.PublicPage(n.Case)
		}
		if v.MayObject {
			v.ObjectLeft = FormatTimeLeft(s.timeLeft(calendar.Day, n.Objections, nil, false, cal), "")
		}
		views = append(views, v)
	}

	return views, nil
}

// DisplayedNotice returns n for display and print: its text completed by the extension's NoticeText, and
// its body laid out.
func (s *Service) DisplayedNotice(p procedure.Procedure, n record.Notice) record.Notice {
	if complete := s.ExtensionOf(p).NoticeText; complete != nil {
		n.Text, n.Body = complete(n.Text), n.Body.Map(complete)
	}
	n.Body = n.Body.Layout()
	return n
}

// opinionToRecord returns the opinion to log for the answer a: the typed one or, if that is blank, a's default opinion.
// For a Publish answer the default opinion is put before the typed one.
func (a Action) opinionToRecord(opinion string) string {
	switch {
	case strings.TrimSpace(opinion) == "":
		return a.defaultOpinion
	case a.defaultOpinion != "" && a.Answer == procedure.Publish:
		return a.defaultOpinion + "\n" + opinion
	}
	return opinion
}

// LogPlacement records in the event log of a running case that one of its notices was published in an outside medium.
// It does nothing for a closed case. The caller has authorised the actor. placed is nil unless deadlines count from
// the notice.
func (s *Service) LogPlacement(
	ctx context.Context, call idempotency.Call, kase record.Case, by procedure.Actor, text string,
	placed *procedure.Placed,
) error {
	if !kase.State.Open() {
		return nil
	}
	_, err := s.StoreAndDeliver(ctx, call, kase, nil, procedure.Command{
		Case:   kase.Number,
		Action: procedure.ActPlace,
		Placed: placed,
		Actor:  by,
	}, Input{Opinion: text})
	// The case may have ended meanwhile, which is no error here.
	if refusal := procedure.AsError(err); refusal != nil && refusal.Code == procedure.CaseOver().Code {
		return nil
	}
	return err
}

// CaseNotices returns the notices of a case as they are shown, oldest first.
func (s *Service) CaseNotices(ctx context.Context, number string) ([]record.Notice, error) {
	notices, err := s.Reader.CaseNotices(ctx, number)
	if err != nil {
		return nil, err
	}
	for i, n := range notices {
		notices[i] = s.concealedNotice(ctx, n)
	}
	return notices, s.NoticeStates().Mark(ctx, notices)
}

// loadNoticesToRepublish returns the marked notices of a case with their stored texts. Damage leaves them unmarked,
// since it must not keep an operator from acting on the case.
func (s *Service) loadNoticesToRepublish(ctx context.Context, number string) ([]record.Notice, error) {
	notices, err := s.Reader.CaseNotices(ctx, number)
	if err != nil {
		return nil, err
	}
	_, err = damage.Split(s.NoticeStates().Mark(ctx, notices))
	return notices, err
}
