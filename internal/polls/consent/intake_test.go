package consent

import (
	"context"
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// community is what the intake reads of one community: its failed votes and at most one filed vote.
type community struct {
	polls.Reads
	failed []polls.FailedVote
	filed  *procedure.Filed
	events []procedure.Event
	broken error // of reading the failed votes
}

func (community) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

func (community) Holders(_ context.Context, q procedure.HolderQuery) ([]procedure.Holder, error) {
	return []procedure.Holder{{UnitName: string(q.Seat.Role)}}, nil
}

// Incumbents finds nobody, so the filer is not the Party secretary.
func (community) Incumbents(context.Context, procedure.Holder, string) ([]procedure.Person, error) {
	return nil, nil
}

func (community) UnitNames(context.Context, ...string) ([]string, error) {
	return []string{"听雨社区"}, nil
}

func (c community) FailedVotes(context.Context, string) ([]polls.FailedVote, error) {
	return c.failed, c.broken
}

func (c community) Filed(context.Context, string) (*procedure.Filed, error) { return c.filed, nil }

func (c community) Events(context.Context, string, int64, int) ([]procedure.Event, error) {
	return c.events, nil
}

func encode(t *testing.T, value any) []byte {
	t.Helper()
	raw, err := json.Marshal(value)
	require.NoError(t, err)
	return raw
}

func event(kind procedure.EventType, payload any) procedure.Event {
	return procedure.NewEvent(kind, time.Time{}, procedure.SystemEngine, "", payload)
}

func filerIn(role procedure.Role) procedure.Filer {
	return procedure.Filer{Actor: procedure.Actor{Unit: "0103", Role: role}}
}

// findingsOf returns the findings that have a code, each as its level, field and message.
func findingsOf(code string, found []procedure.Finding) (out []string) {
	for _, f := range found {
		if f.Code == code {
			out = append(out, finding(f.Level, f.Field, f.Message))
		}
	}
	return out
}

func finding(level procedure.Weight, field, message string) string {
	return string(level) + " " + field + " " + message
}

func TestAnOwnersCommitteeIsToldHowItsNoticesAreSigned(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		role   procedure.Role
		estate string
		want   []string
	}{
		{
			role:   procedure.OwnersCommittee,
			estate: "听雨花园3号楼",
			want:   []string{finding(procedure.Fine, "host", "公告和表决通知信的落款为「听雨花园业主委员会」。")},
		},
		{
			role:   procedure.OwnersCommittee,
			estate: "3号楼",
			want:   []string{finding(procedure.Warn, "host", "无法确定业主委员会所属的小区。请补全小区名称，或填写公告落款。")},
		},
		{role: procedure.OwnersCommittee, estate: "", want: nil},
		{role: procedure.CommunityDirector, estate: "听雨花园", want: nil},
	} {
		form := good()
		form.Estate = c.estate
		check, err := Intake(community{}).Check(t.Context(), encode(t, form), filerIn(c.role),
			day("2026-11-02").Start())
		require.NoError(t, err)
		require.Equal(t, c.want, findingsOf("consent.host", check.Findings), "%s %s", c.role, c.estate)
	}
}

func TestAVoteOnAPlatformHasNoVotingPeriodInItsTimetable(t *testing.T) {
	t.Parallel()
	for platform, want := range map[string][]string{
		"":    {"前置审查", "清册公示", "表决公告", "确定清册，打印通知信", "表决", "计票", "初步统计结果", "处理异议"},
		"省平台": {"前置审查", "清册公示", "表决公告", "计票", "初步统计结果", "处理异议"},
	} {
		form := good()
		form.Platform = platform
		check, err := Intake(community{}).Check(t.Context(), encode(t, form), filerIn(procedure.OwnersCommittee),
			day("2026-09-07").Start())
		require.NoError(t, err)
		require.Equal(t, want, slicex.Map(check.Plan, func(s schedule.PlanStep) string { return s.Title }))
		require.Equal(t, []string{string(procedure.OwnersCommittee)}, check.Plan[len(want)-1].Who,
			"the filer organises")
	}
}

func TestAFilingPinsItsSignatureItsProxiesAndTheDaysForLateEntry(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change    func(*Form)
		proxies   int64
		entryDays int
	}{
		"with proxies":    {func(*Form) {}, 3, 3},
		"without proxies": {func(f *Form) { f.Proxy = false }, 0, 3},
		"on a platform":   {func(f *Form) { f.Platform = "省平台" }, 3, 0},
	} {
		form := good()
		c.change(&form)
		filing, title, err := Intake(community{}).File(t.Context(), encode(t, form),
			filerIn(procedure.CommunityDirector), time.Time{})
		require.NoError(t, err, name)
		facts, err := decodeFacts(filing)
		require.NoError(t, err, name)
		require.Equal(t, "听雨花园：外墙改造", title, name)
		require.Equal(t, "听雨社区居民委员会", facts.Host, name)
		require.Equal(t, c.proxies, facts.Proxies, name)
		require.Equal(t, c.entryDays, facts.EntryDays, name)
	}
}

func TestTheKindOfVoteSetsItsPeriods(t *testing.T) {
	t.Parallel()
	for kind, want := range map[string][]string{
		Owners278: {AgendaNotice, ResultDisplay},
		Resident:  {SchemePublicity, Disclosure},
		UnitLift:  {LiftPublicity, ResultDisplay},
	} {
		notice, _ := Facts{LegalKind: kind}.Display()
		result, _ := Facts{LegalKind: kind}.ResultDisplay()
		require.Equal(t, want, []string{notice.Figure, result.Figure}, kind)
	}

	periods, err := Hooks(nil).Schedule(procedure.Filing{
		Figures: figures(t),
		Facts:   encode(t, Facts{LegalKind: Resident}),
	})
	require.NoError(t, err)
	require.Equal(t, voting.Schedule{
		Notice: calendar.Period{N: 7, Unit: calendar.Day},
		Voting: calendar.Period{N: 30, Unit: calendar.Day},
	}, periods)

	_, err = Facts{}.Schedule(map[string]int64{VotingPeriod: 30})
	require.ErrorContains(t, err, AgendaNotice)
}

func TestAVoteOfOwnersIsAnnouncedToTheBodiesThatDoNotOrganiseIt(t *testing.T) {
	t.Parallel()
	require.Equal(t, []procedure.Seat{committee, street},
		Facts{LegalKind: Owners278, Organiser: procedure.OwnersCommittee}.SeatsToInform())
	require.Equal(t, []procedure.Seat{street},
		Facts{LegalKind: Owners278, Organiser: procedure.CommunityDirector}.SeatsToInform())
	require.Empty(t, Facts{LegalKind: Resident, Organiser: procedure.CommunityDirector}.SeatsToInform())
}

func TestEditingAStageLeavesItsDefinitionAlone(t *testing.T) {
	t.Parallel()
	sealed := SealedCount(Count)
	require.Equal(t, "录入截止前收到的全部表决票后开票计票", sealed.Does)
	require.Equal(t, "录入完毕，开票并送监票", sealed.Options[0].Label)
	require.Equal(t, "计票表核对无误，送监票", Count.Options[0].Label)

	residents := Facts{LegalKind: Resident, Organiser: procedure.CommunityDirector}
	require.Equal(t, "同意，组织协商", residents.Stage(Advice).Options[0].Label)
	require.Equal(t, "同意提交表决，核定清册", Advice.Options[0].Label)
	require.Equal(t, Roll.Options, residents.Stage(Roll).Options)
	require.Equal(t, Advice.Seat, residents.Stage(Advice).Seat)
	require.Equal(t, Count.Basis, residents.Stage(Count).Basis, "residents have no other basis for it")
}

// localRules gives the rule pack with one figure changed.
type localRules struct {
	key   string
	value int64
}

func (r localRules) Load(id string) (rules.Pack, error) {
	pack, err := rules.Load(id)
	return pack.WithValues(map[string]int64{r.key: r.value}), err
}

func TestALocalRuleLetsAPetitionMeetOneShareOnly(t *testing.T) {
	t.Parallel()
	form := petition()
	form.PetitionArea = "1439.99"
	for either, want := range map[int64]procedure.Weight{0: procedure.Block, 1: procedure.Fine} {
		who := filerIn(procedure.CommunityDirector)
		who.Rules = localRules{PetitionEither, either}
		check, err := Intake(community{}).Check(t.Context(), encode(t, form), who, day("2026-11-02").Start())
		require.NoError(t, err)
		i := slices.IndexFunc(check.Findings, func(f procedure.Finding) bool { return f.Code == "consent.petition" })
		require.Equal(t, want, check.Findings[i].Level)
	}
}
