package election

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// failing finds one person unfit, unless the name is empty, and the others fit.
func failing(name, others string) edit {
	return func(f *Form) {
		f.Checks = slicex.Map(list(others), func(other string) Decision { return Decision{Name: other, Result: fit} })
		if name != "" {
			f.Checks = append(f.Checks, Decision{Name: name, Result: unfit, Ground: "convicted", Reason: "判决书"})
		}
	}
}

// deciding adds a decision to those that find the others fit.
func deciding(d Decision, others string) edit {
	return both(failing("", others), func(f *Form) { f.Checks = append(f.Checks, d) })
}

func barring(names string) edit { return func(f *Form) { f.Barred = list(names) } }

func TestVetting_EachDecisionIsCompleteAndConsistent(t *testing.T) {
	t.Parallel()
	c := newCase(t).nominate(listing(usual + " 委己"))
	c.expect(Vetting, nil, "ok election.negative_list checks 被开除党籍…无被选举权")
	c.expect(Vetting, failing("", usual), "block election.check checks 请写明委己是否合格")
	c.expect(Vetting, failing("", usual+" 委己 外人"))
	c.expect(Vetting, failing("外人", usual+" 委己"), "block election.check checks 外人不在本次审查范围内")
	c.expect(Vetting, failing("", usual+" 委己 委己"), "block election.check checks 委己重复填写")
	c.expect(Vetting, deciding(Decision{Name: "委己", Result: unfit, Reason: "函"}, usual),
		"block election.ground checks 请选择委己不合格的情形")
	c.expect(Vetting, deciding(Decision{Name: "委己", Result: unfit, Ground: "gang", Reason: " "}, usual),
		"block election.reason checks 委己")
	c.expect(Vetting, deciding(Decision{Name: "委己", Result: fit, Ground: "gang"}, usual),
		"block election.ground checks 但已选择不合格的情形")
	c.expect(Vetting, failing("委己", usual), "warn election.unfit checks 委己不合格…其余人员继续参选")
	c.expect(Vetting, failing("委戊", but("委戊")+" 委己"), "warn election.unfit checks 委戊不合格",
		"warn election.no_woman people 无妇女")
	short := failing("主乙", but("主乙")+" 委己")
	c.expect(Vetting, short, "warn election.unfit checks 随即补充提名")
	assert.True(t, c.facts(Vetting, short).Lacking)
	assert.False(t, c.facts(Vetting, nil).Lacking)
	assert.Len(t, c.check(Vetting, nil).Proposed["checks"], 9)
}

func TestVetting_WhoHasFailedPassesOnlyWithANewReason(t *testing.T) {
	t.Parallel()
	c := newCase(t).nominate(listing(usual)).answer(Vetting, procedure.Agree, failing("主乙", but("主乙")))
	assert.Equal(t, list("主乙"), c.stored().stillUnfit())
	c.expect(Nomination, listing(usual), "warn election.unfit people 主乙此前资格审查不合格")
	c.submit(Nomination, listing(usual))
	assert.Empty(t, c.stored().Checks)

	const earlier = "warn election.unfit checks 主乙在2026年11月6日"
	passing := func(reason string) edit { return deciding(Decision{Name: "主乙", Result: fit, Reason: reason}, "") }
	c.expect(Vetting, nil, earlier, "block election.check checks 请写明主乙是否合格")
	c.expect(Vetting, passing(""), earlier, "block election.reason checks 此前审查不合格")
	c.expect(Vetting, passing("判决书"), earlier, "block election.reason checks 此前审查不合格")
	assert.Equal(t, []Decision{{Name: "主乙", Office: rules.Chair, Result: unfit, Ground: "convicted", Reason: "判决书"}},
		c.check(Vetting, nil).Proposed["checks"])

	c.answer(Vetting, procedure.Agree, passing("是同名的另一人"))
	assert.Len(t, c.stored().Grounds, 2)
	assert.Empty(t, c.stored().stillUnfit())
}

func TestVetting_AnElectedWriteInIsClearedOrBarred(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().elect(map[string]int64{"主甲": 10, "路人": 600})
	assert.Equal(t, []Decision{{Name: "路人", Office: rules.Chair}}, c.check(WriteInVetting, nil).Proposed["checks"])
	assert.Equal(t, list("路人"), readForm(c.accepted(WriteInVetting, nil)).Cleared)
	assert.False(t, c.facts(WriteInVetting, nil).Voided)
	c.expect(WriteInVetting, failing("路人", ""), "warn election.unfit checks 路人不合格：提交后公告当选无效")
	assert.True(t, c.facts(WriteInVetting, failing("路人", "")).Voided)
	c.answer(WriteInVetting, procedure.Agree, failing("路人", ""))
	assert.Empty(t, c.stored().Cleared)
	assert.Equal(t, "路人", c.notice(NoticeBarred))
}

func TestFinalList_HasOnlyPeopleAsTheyWereVetted(t *testing.T) {
	t.Parallel()
	c := newCase(t).vet(func(f *Form) {
		f.People = people(usual + " 委己")
		f.People[0].Relative = "委甲"
	}).on("2026-11-16").arranged()
	c.expect(Final, nil)
	c.expect(Final, func(f *Form) {
		f.People = append(f.People, people("外人")...)
	}, "block election.unvetted people 外人未经提名")
	c.expect(Final, func(f *Form) { f.People[4].Sex = female }, "block election.unvetted people.4.sex 委甲的性别")
	c.expect(Final, func(f *Form) { f.People[0].Relative = "" }, "block election.unvetted people 委甲为主甲的近亲属")
	c.expect(Final, func(f *Form) { f.People[1].Office, f.People[3].Office = rules.ViceChair, rules.Chair },
		"block election.unvetted people 主乙被提名为主任，不得改为副主任", "block election.unvetted people 副乙被提名为副主任")
	c.expect(Final, withdrawing("路人"), "block election.withdrawn withdrawn 路人不是被提名人")
	c.expect(Final, withdrawing("委戊"), "warn election.no_woman people 无妇女")
}

func TestDisqualify_BeforeThePollAReserveStepsInUntilItIsRevoked(t *testing.T) {
	t.Parallel()
	c := newCase(t).listedWithReserves()
	c.expect(Disqualify, failing("", usual), "block election.check checks 改为不合格")
	c.expect(Disqualify, failing("主甲", ""), "warn election.unfit checks 主甲取消资格后，不再是候选人",
		"warn election.successor checks 由主丙 150 票递补…候选人退出")
	c.expect(Disqualify, failing("委戊", ""), "warn election.unfit checks 委戊", "warn election.renomination checks 须补充提名",
		"warn election.no_woman people 妇女")
	assert.False(t, c.facts(Disqualify, failing("主甲", "")).Revises)

	c.submit(Disqualify, failing("主甲", "")).expectNotice(NoticeDisqualified, "予以取消：主甲\n主任（应选 1 人）：主乙、主丙")
	assert.NotContains(t, c.notice(NoticeDisqualified), "补充提名")
	assert.NotContains(t, c.choices("vetted"), "主甲")
	assert.Contains(t, c.reviewText(), "主甲 街道取消资格")
	revoking := deciding(Decision{Name: "主甲", Result: fit, Reason: "是同名的另一人"}, "")
	c.expect(Disqualify, revoking, "warn election.unfit checks 主甲在",
		"warn election.reinstated checks 仍为候选人，递补的主丙不再是候选人")
	c.submit(Disqualify, revoking).expectNotice(NoticeDisqualified, "予以撤销：主甲\n不再递补：主丙\n主任（应选 1 人）：主甲、主乙")
	assert.Contains(t, c.reviewText(), "主丙 原候选人恢复参选，不再递补")
	c.submit(Disqualify, failing("委丙", "")).expectNotice(NoticeDisqualified, "随即补充提名")
}

func TestDisqualify_FromThePollOnItRevisesOnlyAResultThatItCanChange(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().open()
	c.expect(Disqualify, failing("委丙", ""), "warn election.unfit checks 选票不作修改，得票照常记录")
	assert.True(t, c.facts(Disqualify, failing("委丙", "")).Revises)
	c.count(850, shortOfAMember)
	c.expect(Disqualify, failing("副甲", ""), "warn election.unfit checks 当选无效，名额另行选举")
	assert.True(t, c.facts(Disqualify, failing("副甲", "")).Revises)

	c.expect(Disqualify, failing("主乙", ""), "warn election.unfit checks 不再是候选人")
	c.expect(Disqualify, failing("委丙", ""), "warn election.unfit checks 不再是候选人",
		"warn election.renomination checks 再次投票的候选人不多于应选名额")
	facts := c.facts(Disqualify, failing("委丙", ""))
	assert.False(t, facts.Revises || facts.TooFewCandidates)

	c.submit(Arrange, votingAgain(t, "2026-11-28"))
	assert.True(t, c.facts(Disqualify, failing("委丙", "")).TooFewCandidates)
	assert.False(t, c.facts(Disqualify, failing("主乙", "")).TooFewCandidates)
	c.submit(Disqualify, failing("副甲", ""))
	assert.Equal(t, "不具备候选人资格，予以取消：副甲\n当选无效：副甲", c.notice(NoticeDisqualifiedLate))
}

func TestBar_NamesAWinnerAndKeepsTheEarlierOnes(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().elect(nil)
	c.expect(Bar, barring("主甲（一组）"), "block election.barred barred 与当选人主甲姓名相近")
	c.expect(Bar, barring("主乙"), "block election.barred barred 主乙未当选…主甲、副甲")
	c.expect(Bar, nil, "block election.count barred 有 0 人")
	c.submit(Bar, barring("主甲"))
	assert.Equal(t, "主甲\n理由：已核实", c.notice(NoticeBarred))
	c.count(850, nil).expectNotice(NoticeResult, "本公告代替此前公布的第 1 次投票的结果…主甲：原公布当选，现不再当选：当选无效…"+
		"现有成员：副主任副甲…现有缺额：主任缺 1 人…主任得票：主甲 600 票、主乙 0 票…主任当选所需：至少 426 票")
	assert.Contains(t, c.reviewText(), "主甲 当选无效")
	c.expect(Bar, nil, "block election.barred barred 请填写本次当选无效的人员")
	c.expect(Bar, barring("副甲"), "block election.barred barred 主甲的当选已公告无效")
	assert.Equal(t, "副甲\n理由：已核实", c.submit(Bar, barring("主甲 副甲")).notice(NoticeBarred))
}

func TestBar_OfTheOnlyWomanNamesWhoGivesWayToTheQuota(t *testing.T) {
	t.Parallel()
	votes := map[string]int64{"委丙": 580, "委戊": 430}
	c := newCase(t).vet(both(listing(usual), func(f *Form) { f.People[0].Sex = female })).publish().elect(votes)
	c.expect(Bar, barring("副甲"))
	c.expect(Bar, barring("主甲"), "warn election.woman barred 得票最少的委丙不再当选")
	c.expect(LateLeave, dying("主甲"), "warn election.woman withdrawn 唯一当选的妇女", "warn election.retired withdrawn 主甲")
	c.submit(Bar, barring("主甲")).count(850, votes)
	c.expectNotice(NoticeResult, "委丙：原公布当选，现不再当选：妇女的当选无效后…委戊：原未当选，现当选委员")
}

func TestSupervisors_AreNeitherElectedNorTheirRelatives(t *testing.T) {
	t.Parallel()
	c := newCase(t).vet(func(f *Form) {
		f.People = people(usual)
		f.People[0].Relative, f.People[3].Relative = "委丙", "委甲"
	}).publish().elect(nil)
	with := func(name string) edit { return func(f *Form) { f.Supervisors = []string{name, "主乙", "监丙"} } }
	c.expect(Leaders, with("监甲"))
	c.expect(Leaders, with("副 甲"), "block election.supervisor supervisors 已当选")
	c.expect(Leaders, with("委丙"), "block election.supervisor supervisors 近亲属")
	c.expect(Leaders, with("副乙"), "block election.supervisor supervisors 近亲属")
	c.expect(Leaders, with("副甲（三组）"), "warn election.supervisor supervisors 同名")
}

func TestOrganisers_TheFinalListWaitsForAFullElectionCommittee(t *testing.T) {
	t.Parallel()
	two := listing(usual + " 选乙 选丙")
	const tooFew = " election.organiser people 仅剩 2 人，不得少于 3 人…选举委员会成员变动"
	newCase(t).vet(listing(usual+" 选乙")).on("2026-11-16").expect(Final, arranging)
	c := newCase(t).vet(two).on("2026-11-16")
	c.expect(Final, arranging, "block"+tooFew)
	assert.Equal(t, "不再担任：选乙、选丙\n递补：选丁\n缺额 1 人另行推选，推选后公告。", c.notice(NoticeReplaced))
	assert.Contains(t, c.reviewText(), "未登记补推人")

	seating := func(names string) edit { return func(f *Form) { f.Organisers = list(names) } }
	c.expect(ChangeOrganisers, seating("选甲 选戊 主乙"), "block election.organiser organisers 主乙是本次选举的被提名人")
	c.expect(ChangeOrganisers, seating("选甲"), "block election.count organisers 有 2 人：应为 3 至 9 人")
	c.expect(ChangeOrganisers, seating("选甲 二 三 四 五 六 七 八"))
	c.expect(ChangeOrganisers, seating("选甲 二 三 四 五 六 七 八 九"), "block election.count organisers 有 10 人")
	c.expect(ChangeOrganisers, seating("选戊 选甲"))
	c.submit(ChangeOrganisers, seating("选甲 选戊"))
	assert.Equal(t, "不再担任：选乙、选丙\n递补或补推：选戊、选丁\n现有成员：选甲、选戊、选丁\n原因：已核实", c.notice(NoticeOrganisers))
	assert.Empty(t, c.stored().Reserves)
	c.expect(Final, arranging)
}
