package cases

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/noticedoc"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// NoticeViews returns notices for display: whether each is still open, whether the session may see its case, and its
// public link.
func (s *Service) NoticeViews(ctx context.Context, notices []record.Notice) ([]NoticeView, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}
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
		v := NoticeView{
			Notice: n, DistrictName: units[n.District].Name, Open: n.Open(today), MayObject: n.MayObject(today), CaseVisible: visible[n.Case],
			Body: noticedoc.Blocks(n.Text),
		}
		if p, _ := s.Procedure(n.Kind); p.Board != "" {
			v.PublicPage = rest.PublicPage(n.Case)
		}
		if v.MayObject {
			v.ObjectLeft = SayLeft(s.left(calendar.Day, n.Objections, nil, false, cal), "")
		}
		views = append(views, v)
	}
	return views, nil
}
