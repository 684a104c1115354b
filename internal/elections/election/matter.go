package election

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
)

// describeMatter returns the summary for the page of an election or a by-election: who elects which offices and when,
// or who has been elected.
func (i Shared) describeMatter(ctx context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	line := procedure.MatterFact{Text: in.Text("community") + "补选居民委员会出缺的成员。"}
	if term := in.Number("term"); term > 0 {
		line.Text = fmt.Sprintf("%s选举第 %d 届居民委员会的主任、副主任和委员。", in.Text("community"), term)
	}

	if in.HasEntered(Review.Name) {
		result, err := i.describeFinalResult(ctx, in.Case)
		if err != nil {
			return procedure.Matter{}, err
		}
		line.Text = cmp.Or(result, line.Text)
	}

	voters := in.Count("名单人数", "voters", "人")
	if in.HasEntered(Roll.Name) && voters.Text != "" {
		imported, err := i.countVotersOfCase(ctx, in.Case)
		if err != nil {
			return procedure.Matter{}, err
		}
		voters.Text = cmp.Or(procedure.CountFact("", imported, "人").Text, voters.Text)
	}

	var seats int64
	if i.partial || in.Number("members") > 0 { // until then, an election's form has only the default of one chair
		seats = in.Number("chairs") + in.Number("vices") + in.Number("members")
	}
	return procedure.NewMatter(
		line,
		in.Field("选举日", "day"),
		in.Field("选举方式", "mode"),
		procedure.CountFact("名额", seats, "名"),
		voters,
		in.Field("出缺日期", "since"),
		in.Filer("发起单位"),
	), nil
}

// describeFinalResult names the winners of a final result whom no ruling has unseated. It returns "" if there are none.
func (i Shared) describeFinalResult(ctx context.Context, number string) (string, error) {
	held, err := FindHeld(ctx, i, number)
	if err != nil || !held.Final {
		return "", err
	}

	rulings, err := RulingsOn(ctx, i, number)
	held.Winners = slices.DeleteFunc(held.Winners, func(m Member) bool { return rulings.Unseats(m.Name) })
	switch {
	case err != nil || len(held.Winners) == 0:
		return "", err
	case rulings.IsInDoubt():
		return rulings.Doubt().Text, nil
	}
	return "当选：" + held.nameWinners() + "。", nil
}

// readSittingOrganisers returns the election committee and its reserves. The form keeps them as they were chosen,
// although a member leaves on being nominated and a reserve succeeds.
func (i Shared) readSittingOrganisers(
	ctx context.Context, number string, raw []byte,
) (members, reserves []string, err error) {
	f, err := i.parse(raw)
	if err != nil || len(f.People) == 0 {
		return f.Organisers, f.Reserves, err
	}
	s, err := procedure.ReadState(ctx, i, number, Fold)
	if err != nil {
		return nil, nil, err
	}

	f = s.withAllNominees(f)
	members = f.sittingOrganisers()
	return members, except(f.freeReserves(), members), nil
}

// Waits says who acts during the waits of an election, and which of them end when a day begins.
func Waits() procedure.WaitTexts {
	return procedure.WaitTexts{
		Beginnings: map[string]string{WaitPolling: "", WaitNextBallot: "", WaitStationPoll: ""},
		Awaits: map[string]procedure.AwaitedParty{
			WaitRegistration: {Who: "居民", Does: "在公告的登记期内办理选民登记"},
			WaitObjections:   {Who: "居民", Does: "核对选民名单，有异议的提出申诉"},
			WaitRollAnswers:  {Who: "选举委员会", Does: "登记收到的申诉；无申诉的，名单到期自动确定"},
			WaitNominations:  {Who: "选民", Does: "提名候选人"},
		},
	}
}
