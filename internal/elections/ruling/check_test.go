package ruling

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

func TestFiling_IsAboutAnAnnouncedResultInTheFilersArea(t *testing.T) {
	t.Parallel()
	r := newRecords(t)
	in := AnnulmentIntake(r)
	about := func(number string) Form { return Form{Community: "0101", Election: number, Points: "贿选"} }
	r.expect(in, byStreet, Form{}, "block form.required 事实和理由", "block form.required 社区")
	r.expect(in, byStreet, Form{Community: "0201", Points: "贿选"}, "block election.community 不在本单位管理范围")
	r.expect(in, byStreet, about("XJ-1"), "block ruling.no_result 尚未公布结果")
	r.expect(in, byStreet, about(""), "block ruling.election 未找到该社区的此次选举")
	r.count(650)
	assert.Equal(t, "XJ-1", r.expect(in, byStreet, about(""), "block form.required 最近一次为 XJ-1").Proposed["election"])

	r.expect(in, byStreet, about("XJ-2"), "block ruling.election 未找到该社区的此次选举")
	r.expect(in, byStreet, about("XJ-1"))
	r.expect(in, byDistrict, about("XJ-1"))
	r.rule("WX-1", elections.Annulment, Form{Scope: elections.Whole}, elections.NoticeAnnulled)
	r.expect(in, byStreet, about("XJ-1"), "block ruling.void 已认定无效")
	r.expectOf(at(Street.Annul), Form{}, "block ruling.void 无需重复认定")
}

func TestComplaint_NamesItsDayItsBallotAndItsComplainant(t *testing.T) {
	t.Parallel()
	r := newRecords(t).count(650)
	check := r.expectOf(byStreet, Form{By: "赵一", Received: electionDay})
	assert.Equal(t, 1, check.Proposed["ballot"])
	assert.Equal(t, "2026-12-22", check.Plan[0].DueDay)

	for _, received := range []calendar.Date{{}, electionDay.AddDays(-1), electionDay.AddDays(1)} {
		r.expectOf(byStreet, Form{By: "赵一", Received: received}, "block ruling.received 不得早于结果公布日（2026年11月22日")
	}
	r.expectOf(byStreet, Form{By: "赵一", Received: electionDay, Ballot: 1})
	r.expectOf(byStreet, Form{By: "赵一", Received: electionDay, Ballot: 2}, "block ruling.ballot 第 2 次投票")
	r.expectOf(byStreet, Form{Received: electionDay, Accused: []string{" "}}, "block form.required 申诉人",
		"block election.name 被申诉人")
	against := Form{By: "赵一", Received: electionDay, AgainstStreet: true}
	assert.Equal(t, District.Decide.Name, r.expectOf(byStreet, against, "ok ruling.district 区政府办").Plan[0].Stage)

	r.expectOf(byDistrict, against)
	r.expectOf(byStreet, Form{Round: Own, Received: electionDay}, "block ruling.not_filed 更正计票单")
	r.putOnFile().expectOf(byStreet, Form{Round: Own, Received: electionDay})
}

func TestAppeal_IsFiledOnceByTheDistrictWithinFifteenDays(t *testing.T) {
	t.Parallel()
	r := newRecords(t).count(650)
	r.today = electionDay.AddDays(1)
	r.rule("SS-1", elections.Complaint, Form{}, elections.NoticeDecided).rule("SS-2", elections.Complaint, Form{}, "")
	r.today = electionDay.AddDays(30)
	appeal := func(of string, days int) Form {
		return Form{Round: Appeal, Appeals: of, Received: electionDay.AddDays(1 + days)}
	}
	r.expectOf(byStreet, appeal("SS-1", 0), "block ruling.appeal_level 区政府办")
	r.expectOf(byDistrict, appeal("SS-1", -1), "block ruling.received 不得早于该日")
	r.expectOf(byDistrict, appeal("SS-1", 0))
	r.expectOf(byDistrict, appeal("SS-1", 15))
	r.expectOf(byDistrict, appeal("SS-1", 16), "block ruling.appeal_late 2026年12月8日")
	r.expectOf(byDistrict, appeal("SS-2", 0), "block ruling.appeals 已有处理决定的申诉：SS-1")
	assert.Equal(t, "SS-1", r.expectOf(byDistrict, appeal("", 0), "block ruling.appeals SS-1").Proposed["appeals"])

	r.rule("SS-3", elections.Complaint, appeal("SS-1", 0), "").
		expectOf(byDistrict, appeal("SS-1", 0), "block ruling.appealed SS-3")
	r.rule("SS-4", elections.Complaint, Form{Scope: elections.Whole}, elections.NoticeAnnulled)
	r.expectOf(byDistrict, appeal("SS-4", 29), "warn ruling.irreversible 无法撤销")
}

func TestAnnulment_ItsScopeAndGroundDecideWhoLosesASeatAndWhereTheRepeatBegins(t *testing.T) {
	t.Parallel()
	r, who := newRecords(t).count(650), at(Street.Annul)
	annul := func(f Form, want ...string) map[string]any {
		t.Helper()
		f.Reason = cmp.Or(f.Reason, "经查属实")
		return r.expectOf(who, f, want...).Derived
	}
	derived := func(from elections.Step, names ...string) map[string]any {
		return map[string]any{"winners": names, "from": from}
	}
	chair := []rules.Office{rules.Chair}
	assert.Equal(t, derived(elections.FromCommittee, "主甲", "委甲", "委乙"),
		annul(Form{Scope: elections.Whole, Ground: "committee"}))
	assert.Equal(t, derived(elections.FromVote, "主甲"), annul(Form{
		Scope:   elections.Offices,
		Offices: chair,
		Ground:  "count",
		From:    elections.FromCandidates,
	}))
	assert.Equal(t, derived(elections.FromCandidates, "委甲"),
		annul(Form{Scope: elections.Winners, Winners: []string{"委 甲"}}))
	annul(Form{}, "block form.required 无效范围")
	annul(Form{Scope: elections.Whole}, "block form.required 无效情形")
	annul(Form{Scope: elections.Whole, Ground: "other"}, "block form.required 起始环节")
	annul(Form{Scope: elections.Offices, Ground: "count"}, "block form.required 选举无效的职务")
	annul(Form{Scope: elections.Offices, Offices: chair, Ground: "committee"}, "block ruling.scope 须重新推选选举委员会")
	annul(Form{
		Scope:   elections.Offices,
		Offices: []rules.Office{rules.ViceChair},
		Ground:  "count",
	}, "block ruling.offices 无人当选副主任")
	annul(Form{
		Scope:   elections.Offices,
		Offices: []rules.Office{rules.Chair, rules.Member},
		Ground:  "count",
	}, "block ruling.scope 全部职务")
	annul(Form{Scope: elections.Winners, Winners: []string{"委丙"}}, "block ruling.winners 当选人为：主甲、委甲、委乙")
	annul(Form{Scope: elections.Whole, Ground: "count", Phone: "139", Reason: "据 139 反映"}, "block ruling.private 电话")
	annul(Form{Scope: elections.Whole, Ground: "count", By: "赵一", Reason: "据赵一反映"}, "warn ruling.private 申诉人身份")
	empty := r.expectOf(who, Form{
		Scope:   elections.Winners,
		Accused: []string{"委甲", "委丙"},
	}, "block form.required 理由", "block ruling.winners 当选无效的人员")
	assert.Equal(t, map[string]any{"reason": "唱票没有公开", "winners": []string{"委甲"}}, empty.Proposed)
	r.file("XJ-2", election.Kind, election.Form{Community: "0101"})
	annul(Form{Scope: elections.Whole, Ground: "count"}, "block ruling.superseded XJ-2")

	r = newRecords(t).count(400)
	annul(Form{Scope: elections.Whole, Ground: "count"})
	annul(Form{Scope: elections.Offices, Offices: chair, Ground: "count"}, "block ruling.unfinished 尚须再次投票")
}

func TestReseat_GivesASeatOnlyToSomebodyWhoCanHoldIt(t *testing.T) {
	t.Parallel()
	r, who := newRecords(t).count(650), at(Street.Reseat)
	reseating := func(announced, winner string, votes int64) Form {
		return Form{Reseated: []elections.Reseat{{Announced: announced, Winner: winner, Votes: votes}}}
	}
	r.expectOf(who, Form{}, "block ruling.not_filed 更正计票单")
	r.putOnFile().expectOf(who, Form{}, "block form.required 更正前后的当选人")
	r.expectOf(who, Form{Erratum: "委丙得 3 票"})
	r.expectOf(who, Form{Voters: 849}, "block ruling.voters 发出 850 张")
	r.expectOf(who, Form{Voters: 850})
	r.expectOf(who, Form{Voters: 1699})
	r.expectOf(who, Form{Voters: 1700}, "block ruling.voters 须有 851 人投票")
	r.expectOf(who, reseating("委甲", "委丙", 425), "block ruling.reseated 至少须 426 票")
	r.expectOf(who, reseating("委甲", "委丙", 426))
	r.expectOf(who, reseating("委甲", "委丙", 850))
	r.expectOf(who, reseating("委甲", "委丙", 851), "block ruling.reseated 收回的选票为 850 张")
	r.expectOf(who, reseating("委丙", "委甲", 600), "block ruling.reseated 委丙不是当前的当选人")
	r.expectOf(who, reseating("委甲", "委乙", 600), "block ruling.reseated 委乙已当选")
	r.expectOf(who, reseating("主甲", "委丙", 600), "block ruling.reseated 主任一栏未找到委丙")
	r.expectOf(who, reseating("主甲", "主乙", 600), "block ruling.reseated 主乙和委甲是近亲属")
	r.expectOf(who, reseating("委乙", "委丙", 600), "warn ruling.woman 无妇女")
	twice := reseating("委甲", "委丙", 600)
	twice.Reseated = slices.Repeat(twice.Reseated, 2)
	r.expectOf(who, twice, "block ruling.reseated 重复填写")
}

func TestDecision_EachAnswerHasItsNotices(t *testing.T) {
	t.Parallel()
	records := newRecords(t).count(650).
		rule("SS-1", elections.Complaint, Form{Scope: elections.Whole}, elections.NoticeAnnulled)

	reseated := []elections.Reseat{{Announced: "委甲", Winner: "委丙", Votes: 600}}
	for _, test := range []struct {
		form   Form
		who    procedure.Filer
		stage  procedure.Stage
		answer procedure.Answer
		want   string // a pattern for the signers, titles and texts
	}{
		{
			form:   Form{},
			who:    byStreet,
			stage:  Street.Decide,
			answer: procedure.Object,
			want:   "^望潮街道办事处 换届选举：申诉处理结果公告 .*申诉不成立，维持选举结果。\n.*15 日内",
		},
		{form: Form{}, who: byStreet, stage: Street.Decide, answer: procedure.Keep, want: "反映的问题属实，不影响选举结果"},
		{form: Form{}, who: byStreet, stage: Street.Decide, answer: election.Recount, want: "^$"},
		{form: Form{}, who: byStreet, stage: Street.Recount, answer: procedure.Keep, want: "选票已重新清点"},
		{form: Form{}, who: byStreet, stage: Street.Annul, answer: procedure.Abandon, want: "^$"},
		{
			form:   Form{Scope: elections.Whole, Ground: "count"},
			who:    byStreet,
			stage:  Street.Annul,
			answer: procedure.Submit,
			want:   "未公开唱票、计票，现认定整个选举无效。重新.*申诉成立，整个选举无效",
		},
		{
			form:   Form{Scope: elections.Offices, Offices: []rules.Office{rules.Chair}},
			who:    byStreet,
			stage:  Street.Annul,
			answer: procedure.Submit,
			want:   "主任的选举无效，其他职务的选举有效",
		},
		{
			form:   Form{Scope: elections.Winners},
			who:    byStreet,
			stage:  Street.Annul,
			answer: procedure.Submit,
			want:   "当选无效公告.*部分人员当选无效",
		},
		{
			form:   Form{Reseated: reseated},
			who:    byStreet,
			stage:  Street.Reseat,
			answer: procedure.Submit,
			want:   "当选人更正公告 经重新清点.*当选人已按重新清点的结果更正",
		},
		{
			form:   Form{Voters: 1001},
			who:    byStreet,
			stage:  Street.Reseat,
			answer: procedure.Submit,
			want:   "选举结果更正公告.*原为 1000 人，现为 1001 人.*申诉成立.*当选人不变",
		},
		{
			form:   Form{Round: Own, Reseated: reseated},
			who:    byStreet,
			stage:  Street.Reseat,
			answer: procedure.Submit,
			want:   "当选人更正公告 经核实.*其他人的当选有效：$",
		},
		{
			form:   Form{Round: Appeal},
			who:    byDistrict,
			stage:  District.Decide,
			answer: procedure.Object,
			want:   "^临河区人民政府 换届选举：申诉复核结果公告 .*经复核，复核申请不成立，维持原处理决定。$",
		},
		{
			form:   Form{Round: Appeal, Appeals: "SS-1"},
			who:    byDistrict,
			stage:  District.Decide,
			answer: procedure.Keep,
			want:   "已公布的无效认定不撤销",
		},
	} {
		test.form.Community = "0101"
		test.form.Election = "XJ-1"
		test.form.Received = electionDay
		filing, _, err := ComplaintIntake(records).File(t.Context(), records.marshal(test.form), test.who,
			records.today.Start())
		require.NoError(t, err)
		var facts Facts
		require.NoError(t, json.Unmarshal(filing.Facts, &facts))
		texts := slicex.Map(facts.Notices(test.stage.Name, test.answer, records.figures()),
			func(notice procedure.Posted) string {
				return notice.Signed + " " + notice.Title + " " + notice.Text
			})
		assert.Regexp(t, test.want, strings.Join(texts, " "))
	}
}

func TestAppeal_ADecisionThatWasEnteredLateLeavesTheWholePeriod(t *testing.T) {
	t.Parallel()
	r := newRecords(t).count(650)
	r.today = electionDay.AddDays(10)
	notice := procedure.Posted{What: elections.NoticeDecided, From: electionDay.AddDays(5).Start()}
	r.rule("SS-1", elections.Complaint, Form{}, "").add("SS-1", procedure.NoticePosted, notice, nil)
	r.today = electionDay.AddDays(30)
	appeal := func(days int) Form { return Form{Round: Appeal, Appeals: "SS-1", Received: electionDay.AddDays(days)} }

	r.expectOf(byDistrict, appeal(4), "block ruling.received 不得早于该日")
	r.expectOf(byDistrict, appeal(5))
	r.expectOf(byDistrict, appeal(25))
}
