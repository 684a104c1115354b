package documents

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/ticked"
	"gongzhi/internal/document"
	"gongzhi/internal/document/noticedoc"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// FillNoticeList renders the notices of some cases as one poster, which is nil if no case has a notice. origin begins
// the links for objections. The poster is dated by its latest notice.
func (s Service) FillNoticeList(
	ctx context.Context, numbers []string, origin string,
) (*document.File, []ticked.LeftOut, error) {
	var listed []noticedoc.Listed
	left, err := ticked.Visit(ctx, s.cases, numbers, func(loaded cases.Loaded) ([]string, error) {
		if ended := ticked.DescribeEarlyEnd(loaded); ended != "" {
			return []string{ended}, nil
		}
		notices, err := s.cases.CaseNotices(ctx, loaded.Case.Number)
		n, found := findLatestNotice(notices)
		if err != nil || !found {
			return []string{"尚未公示"}, err
		}
		if n.State.IsOver() {
			return []string{"公示" + n.StateLabel()}, nil
		}

		if s.cases.TakesObjections(loaded.Case, n.Notice) {
			n.Link = origin + cases.ObjectionPage(loaded.Proc, n.Notice)
		}
		n.Wording, err = s.loadWording(ctx, loaded.Proc, n.What)
		listed = append(listed, n)
		cases.NotePaper(ctx, loaded.Case)
		return nil, err
	})
	if err != nil || len(listed) == 0 {
		return nil, left, err
	}

	list, err := noticedoc.ListOf(listed, access.From(ctx).Units())
	if err != nil {
		return nil, nil, err
	}
	latest := slices.MaxFunc(listed, func(a, b noticedoc.Listed) int { return a.From.Compare(b.From) })
	p := s.cases.Printing().NewPrinter(noticedoc.ListKind(), true)
	p.Title = list.Title

	return &p.File, left, p.AddDocument(ctx, record.Case{District: latest.District}, document.Document[any]{
		At:    latest.From,
		Draft: true, // a poster is not stored, so it cannot keep a number
		Data:  func(context.Context) (any, error) { return list, nil },
	})
}

// loadWording returns the wording of the notice that a line publishes. It is empty if the definition has no such line.
func (s Service) loadWording(ctx context.Context, p procedure.Procedure, line string) (noticedoc.Wording, error) {
	published, err := s.definitions.Published(ctx, p.Kind, p.Version)
	if published == nil {
		return noticedoc.Wording{}, err
	}
	l := published.Definition.Line(line)
	if l == nil || l.Show == nil {
		return noticedoc.Wording{}, nil
	}

	quotes := map[string]noticedoc.Quote{}
	for _, field := range published.Definition.Form {
		quotes[field.Name] = noticedoc.Quote{Title: field.Title, IsUnit: field.Type == procedure.FieldUnit}
	}
	return noticedoc.Wording{Text: l.Show.Text, Quotes: quotes}, nil
}

// findLatestNotice returns the latest of a case's notices. Correction notices go with the notice that they correct.
func findLatestNotice(notices []record.Notice) (noticedoc.Listed, bool) {
	originals := slicex.Filter(notices, func(n record.Notice) bool { return n.Corrects == "" })
	if len(originals) == 0 {
		return noticedoc.Listed{}, false
	}

	latest := originals[len(originals)-1]
	corrections := slicex.Filter(notices, func(n record.Notice) bool { return n.Corrects == latest.ID })
	return noticedoc.Listed{Notice: latest, Corrections: corrections}, true
}
