package elections

import (
	"cmp"
	"context"
	"fmt"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file handles an election or a recall whose community is merged into another while it runs. The street (the
// subdistrict office) then decides whether the case goes on.

// NoticeEnded is the code of the notice that an announced election or recall has ended without a result.
const NoticeEnded = "ended"

// mergedStage is the name of the stage of MergedStage.
const mergedStage = "merged"

// MergedStage returns the stage for that decision. segment names its part of the progress bar on the case's page.
func MergedStage(segment string) procedure.Stage {
	return procedure.Stage{
		Name:         mergedStage,
		Title:        "社区合并以后",
		Segment:      segment,
		Does:         "决定社区合并后本办件是否继续办理",
		Basis:        procedure.Basis{Text: "系统默认：社区合并时未办结的选举和罢免，由街道决定是否继续", Tag: rules.Default},
		Seat:         procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets},
		EscalateTo:   procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict},
		Undated:      "其他环节须待本决定作出后办理",
		Interrupts:   true,
		Binding:      true,
		NoEarlierDay: true,
		Reviews:      []string{},
		Options:      GoOnOptions("写明理由，以原社区的名义继续办理"),
	}
}

// GoOnOptions returns the two answers of a stage that interrupts a case: to go on, on a button that says label, or to
// end the case.
func GoOnOptions(label string) []procedure.Option {
	return []procedure.Option{
		{
			Answer:  procedure.Agree,
			Label:   label,
			Said:    "继续办理",
			Effect:  procedure.Forward,
			Opinion: true,
			After:   "办件按原流程继续办理",
		},
		{
			Answer:  procedure.Object,
			Label:   "不再办理，结束办件",
			Said:    "不再办理",
			Effect:  procedure.Stop,
			Opinion: true,
			Danger:  true,
			After:   "办件结束；已公告的，发布终止公告",
		},
	}
}

// MergeReads is what FindMerged reads.
type MergeReads interface {
	procedure.Cases
	procedure.Units
	procedure.Merges
}

// FindMerged returns the news that the community of the running case with that number has been merged. It is nil once
// the street has been asked, or has accepted the result with the answer Agree to the stage accepting.
func FindMerged(ctx context.Context, r MergeReads, number, accepting string) (*procedure.Gone, error) {
	filed, err := r.Filed(ctx, number)
	if err != nil || filed == nil {
		return nil, err
	}

	community := ElectingCommunity(filed.Form, filed.Unit)
	successors, err := r.Successors(ctx, community)
	if err != nil || len(successors) == 0 || successors[0] == community {
		return nil, err
	}

	s, err := procedure.ReadState(ctx, r, number, Fold)
	if err != nil || s.HasEntered(mergedStage) || s.LastExit(procedure.Agree, accepting).Stage != "" {
		return nil, err
	}
	names, err := r.UnitNames(ctx, community, successors[0])
	if err != nil {
		return nil, err
	}

	return &procedure.Gone{Stage: mergedStage, Why: fmt.Sprintf("%s已并入%s", names[0], names[1])}, nil
}

// ElectingCommunity returns the community that a form names, or else filer, the unit that has filed it.
func ElectingCommunity(form []byte, filer string) string {
	return cmp.Or(CommunityOf(form), filer)
}

// EndedNotice returns the notice that the case with this title has ended early with the outcome o.
// signed is its issuer.
func EndedNotice(title, signed string, o procedure.Outcome) procedure.Posted {
	ended := "已终止（" + o.Result + "）"
	if o.State == procedure.Withdrawn {
		ended = "已撤销"
	}
	return procedure.Posted{
		What:   NoticeEnded,
		Title:  title + "：终止公告",
		Signed: signed,
		Text:   title + ended + "。此前公告的日期和安排不再执行；重新举行的，另行公告。",
	}
}
