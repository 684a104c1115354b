package elections

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/elections"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// SeriesNotice is one notice of the numbered set of an election.
type SeriesNotice struct {
	elections.Issue
	Day    string `json:"day,omitempty" doc:"the day for which the notice is planned"`
	Notice string `json:"notice,omitempty" doc:"the notice's id, once it is published"`
	Mark   string `json:"mark,omitempty" doc:"the state of the published notice in Chinese, if it is replaced or void"`
	Over   bool   `json:"over,omitempty" doc:"whether the notice's stage has passed without it"`
}

// listNoticeSeries returns all notices of an election: the published ones, and the others with their planned days.
func (s *Service) listNoticeSeries(ctx context.Context, in *rest.CasePath) (*rest.Reply[[]SeriesNotice], error) {
	kase, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	set := []SeriesNotice{}
	listSeries := s.Hooks[kase.Kind].Series
	if listSeries == nil {
		return rest.Answer(set), nil
	}

	filed, err := s.Cases.Filed(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	issues, err := listSeries(filed.Facts)
	if err != nil {
		return nil, err
	}

	notices, err := s.Cases.CaseNotices(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	planned, err := s.loadSchedule(ctx, kase)
	if err != nil {
		return nil, err
	}

	desk, err := s.Reader.CaseDesk(ctx, access.From(ctx).Scope, in.Number)
	if err != nil {
		return nil, err
	}
	tree, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	units := slices.DeleteFunc(slices.Collect(maps.Values(tree)), func(u record.Unit) bool {
		return u.District != tree[kase.Unit].District
	})

	rename := record.Renamer(units, kase.Unit, kase.StartedAt, nil)
	left := slicex.Index(desk.Stages, func(stage record.Stage) (string, bool) { return stage.Stage, stage.Left != nil })
	for _, issue := range issues {
		n := SeriesNotice{Issue: issue, Over: left[issue.Stage] || !kase.State.Open()}
		if kase.State.Open() { // a future notice is signed with the unit's current name
			n.By = record.SignedBySuccessor(rename.Replace(n.By), units)
		}
		for _, d := range planned.row.Line {
			if d.Key == issue.Milestone {
				n.Day = d.Day.String()
			}
		}
		var last record.Notice
		for _, posted := range notices {
			if posted.What == issue.What {
				n.Notice = posted.ID
				n.No = posted.No
				n.By = cmp.Or(posted.Signed, n.By)
				n.Over = false
				last = posted
			}
		}
		if last.State.IsOver() {
			n.Mark = last.StateLabel()
		}
		set = append(set, n)
	}

	return rest.Answer(set), nil
}
