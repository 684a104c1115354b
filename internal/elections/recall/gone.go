package recall

import (
	"context"
	"fmt"
	"strings"
	"time"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file handles a recall that is overtaken by events: the members to be removed leave office anyway, or the
// community is merged into another.

// Merged is reached only if the community is merged into another while the recall runs.
var Merged = elections.MergedStage("投票").Showing("people", "day")

// Vacated is reached only if some of several members to be recalled have left office. If all have, the recall ends
// automatically.
var Vacated = procedure.Stage{
	Name:         "vacated",
	Title:        "成员已经离任",
	Segment:      "投票",
	Does:         "决定对其余成员的罢免是否继续",
	Shows:        []string{"people", "day"},
	Seat:         street,
	EscalateTo:   district,
	Basis:        procedure.Basis{Text: "系统默认：已离任的成员不再罢免", Tag: rules.Default},
	Undated:      "其他环节须待本决定作出后办理",
	Interrupts:   true,
	Binding:      true,
	NoEarlierDay: true,
	Reviews:      []string{},
	RecusalRule:  concerned,
	Options:      elections.GoOnOptions("对其余成员继续办理"),
}

// findGone returns the news that members to be recalled have left office, or else that the community has been merged.
func (i intake) findGone(ctx context.Context, number string) (*procedure.Gone, error) {
	leavers, all, err := i.listLeavers(ctx, number)
	if err != nil {
		return nil, err
	}

	if len(leavers) > 0 {
		s, err := procedure.ReadState(ctx, i, number, Fold)
		switch {
		case err != nil:
			return nil, err
		case s.IsUnfinished(Change.Name): // the residents have recalled them first
		case all:
			return &procedure.Gone{Why: "被提出罢免的成员已不再任职"}, nil
		case s.IsUnfinished(Vacated.Name):
		case !s.HasEntered(Vacated.Name), !s.HasEntered(Count.Name):
			// before the vote, the street goes on only without leavers
			return &procedure.Gone{
				Stage: Vacated.Name,
				Why:   fmt.Sprintf("被提出罢免的成员中有 %d 人已不再任职", len(leavers)),
			}, nil
		}
	}

	return elections.FindMerged(ctx, i, number, Change.Name)
}

// listLeavers returns the members of a recall whose departure has been published since its filing, and
// whether these are all.
func (i intake) listLeavers(ctx context.Context, number string) (leavers []string, all bool, err error) {
	filed, err := i.Filed(ctx, number)
	if err != nil || filed == nil {
		return nil, false, err
	}

	f, err := Parse(filed.Form)
	if err != nil {
		return nil, false, err
	}
	first, err := i.Events(ctx, number, 0, 1)
	if err != nil || len(first) == 0 {
		return nil, false, err
	}

	departed, err := committee.ListDeparted(ctx, i, f.Community, first[0].At)
	leavers = slicex.Filter(f.memberNames(), func(name string) bool { return elections.HasName(departed, name) })
	return leavers, len(leavers) == len(f.People), err
}

// refuseWithLeavers refuses to go on with a recall, or to call its vote, while it names a member who has left. Once the
// vote has begun, the ballot paper stays as it is.
func (i intake) refuseWithLeavers(
	ctx context.Context, number, stage string, _ time.Time,
) (map[procedure.Answer]*procedure.Error, error) {
	answer, concerns := map[string]procedure.Answer{Vacated.Name: procedure.Agree, Call.Name: procedure.Submit}[stage]
	if !concerns {
		return nil, nil
	}

	leavers, _, err := i.listLeavers(ctx, number)
	if err != nil || len(leavers) == 0 {
		return nil, err
	}
	s, err := procedure.ReadState(ctx, i, number, Fold)
	if err != nil || s.HasEntered(Count.Name) {
		return nil, err
	}

	why := procedure.Conflictf("recall.left",
		"%s已不再任职。请先由登记罢免要求的岗位点击「更正」，将其从被提出罢免的成员中移除。", strings.Join(leavers, "、"))
	return map[procedure.Answer]*procedure.Error{answer: why}, nil
}

// warnOfLeavers warns the street, before it publishes who is recalled, of each member who has already left office.
func (i intake) warnOfLeavers(ctx context.Context, b *hook.Brief, number string) error {
	leavers, _, err := i.listLeavers(ctx, number)
	for _, name := range leavers {
		b.Findings.Warn("recall.left", "",
			"%s已因其他原因不再任职，该变动已公告。罢免票照常记录，其任职情况以该公告为准。", name)
	}
	return err
}
