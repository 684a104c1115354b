package election

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func TestByElection_OnlyThoseWhoCanTakeTheSeatAreNominated(t *testing.T) {
	t.Parallel()
	sitting := []Member{{"主甲", rules.Chair, "male"}, {"委甲", rules.Member, "male"}}
	one := Form{Partial: true, Members: 1, Sitting: sitting, Deceased: list("委戊")}
	two := Form{Partial: true, Vices: 1, Members: 1, Sitting: sitting}
	for name, tc := range map[string]struct {
		form    Form
		nominee Person
		want    []string
	}{
		"a woman": {form: one, nominee: Person{Name: "委己"}, want: nil},
		"a man for the only seat": {
			form:    one,
			nominee: Person{Name: "委己", Sex: "male"},
			want:    []string{"block election.woman people 委己不得被提名"},
		},
		"a man for one of two": {form: two, nominee: Person{Name: "委己", Sex: "male"}, want: nil},
		"somebody who has died": {
			form:    one,
			nominee: Person{Name: "委 戊"},
			want:    []string{"block election.deceased people 去世"},
		},
		"her namesake": {form: one, nominee: Person{Name: "委戊（三组）"}, want: nil},
		"the chair": {
			form:    one,
			nominee: Person{Name: "主甲"},
			want:    []string{"block election.sitting people 现任主任"},
		},
		"a member again": {
			form:    one,
			nominee: Person{Name: "委甲"},
			want:    []string{"block election.sitting people 现任委员"},
		},
		"a member for a high seat": {
			form:    two,
			nominee: Person{Name: "委甲", Office: rules.ViceChair},
			want:    []string{"warn election.sitting people 原职务将出缺"},
		},
		"a member's relative": {
			form:    one,
			nominee: Person{Name: "委己", Relative: "主甲"},
			want:    []string{"block election.sitting people 近亲属"},
		},
		"an office without a seat": {
			form:    one,
			nominee: Person{Name: "委己", Office: rules.Chair},
			want:    []string{"block election.office people 无名额"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := tc.nominee
			p.Office = cmp.Or(p.Office, rules.Member)
			p.Sex = cmp.Or(p.Sex, female)
			p.By = ByParty
			ch := checker{form: tc.form}
			ch.checkNominees([]Person{p})
			assertFindings(t, ch.Findings, tc.want...)
		})
	}

	assert.Contains(t, one.noticeBody(procedure.Posted{What: NoticeDay}, State{}).String(), "该名额为妇女名额")
	assert.Contains(t, two.quotaNote(), "至少有 1 名妇女")
	assert.Empty(t, Form{Members: 1}.quotaNote())
	assert.Empty(t, Form{Partial: true, Chairs: 1}.quotaNote())
	assert.Empty(t, Form{Partial: true, Members: 1, Sitting: []Member{{Sex: female}}}.quotaNote())
}

func TestRepeat_ADeathBarsUntilItIsTakenBack(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		reinstated, nominees string
		want                 []string
	}{
		"with the nominee": {
			reinstated: "副乙",
			nominees:   "副乙",
			want:       []string{"warn election.reinstated reinstated 撤销后可以被提名"},
		},
		"without the nominee": {
			reinstated: "副乙",
			nominees:   "",
			want:       []string{"block election.reinstated people 列入名单", "warn election.reinstated reinstated 副乙"},
		},
		"of somebody alive": {
			reinstated: "副甲",
			nominees:   "副甲",
			want:       []string{"block election.reinstated reinstated 无需撤销"},
		},
	} {
		ch := checker{stage: Nomination.Name, form: Form{People: people(tc.nominees), Deceased: list("副乙")}}
		ch.form.Reinstated = list(tc.reinstated)
		ch.correctDeaths(&history{diedBefore: list("副乙")})
		assertFindings(t, ch.Findings, tc.want...)
		assert.Equal(t, except(list("副乙"), list(tc.reinstated)), ch.form.Deceased, name)
	}
}

func TestWhichByElectionHasARollOfItsOwn(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		mode    rules.ElectionMode
		version procedure.StepsVersion
		figure  int64
		want    bool
	}{
		{mode: rules.AllVoters, version: versions.Latest(), figure: 1, want: true},
		{mode: rules.AllVoters, version: versions.Latest(), figure: 0, want: false},
		{mode: rules.ResidentReps, version: versions.Latest(), figure: 1, want: false},
		{mode: rules.ResidentReps, version: 1, figure: 1, want: true},
	} {
		f := Form{Mode: tc.mode, Version: tc.version}
		assert.Equal(t, tc.want, f.HasOwnRoll(map[string]int64{"by_election_roll": tc.figure}), "%+v", tc)
	}
}
