package committee

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// This file counts how many members a committee has left after a recall or a departure. That number decides whether a
// by-election must follow.

// Stated is what a case says about the size of a committee.
type Stated struct {
	Community string
	Case      string // empty while the case is being filed
	Serving   int64  // the number of members at the filing; zero if the form has none
}

// CountRemaining counts the members other than those leaving. For a committee that was not elected on this platform, it
// applies the changes made during the case to the stated number. It declares a claims.Claim on the committee.
func CountRemaining(
	ctx context.Context, cases elections.RuledCases, stated Stated, leaving ...string,
) (elections.Remaining, error) {
	c, err := Load(ctx, cases, stated.Community)
	if err != nil || c.Known() || stated.Case == "" {
		return elections.Remaining{Known: c.Known(), Members: c.CountWithout(leaving...)}, err
	}

	changed, err := loadChangesDuring(ctx, cases, stated)
	if err != nil {
		return elections.Remaining{}, err
	}

	gone := slices.Clone(leaving)
	for _, name := range changed.Former {
		_, reelected := changed.Elected[name]
		if !reelected && !elections.HasName(gone, name) {
			gone = append(gone, name)
		}
	}

	if len(changed.Members) > 0 { // a by-election has listed all members
		return elections.Remaining{Known: true, Members: changed.CountWithout(gone...)}, nil
	}
	return elections.Remaining{Known: stated.Serving > 0, Members: max(0, stated.Serving-int64(len(gone)))}, nil
}

// loadChangesDuring applies only the changes between the filing of a case and its notice of a change, if it has one.
func loadChangesDuring(ctx context.Context, cases elections.RuledCases, stated Stated) (Committee, error) {
	first, err := cases.Events(ctx, stated.Case, 0, 1)
	if err != nil || len(first) == 0 {
		return Committee{}, err
	}
	s, err := procedure.ReadState(ctx, cases, stated.Case, Fold)
	if err != nil {
		return Committee{}, err
	}
	return loadChanges(ctx, cases, stated.Community, func(at time.Time) bool {
		isAfterNotice := !s.ChangePublished.IsZero() && at.After(s.ChangePublished)
		return at.After(first[0].At) && !isAfterNotice
	})
}

// WarnOfCorrectedCount returns the warning for a correction of Stated.Serving. A later change that is entered there
// would count twice.
func WarnOfCorrectedCount() procedure.Consequence {
	return procedure.Consequence{
		Trigger: procedure.Trigger{Fields: []string{"serving"}},
		Warning: "成员人数请按登记本办件时的情况填写。此后在本平台办理离任的人数由系统自动扣减，请勿重复扣减。",
	}
}
