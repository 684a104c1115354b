package election

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

func TestRoll_ItsSizeIsThatOfTheImportedOne(t *testing.T) {
	t.Parallel()
	size := func(n int64) edit { return func(f *Form) { f.Voters = n } }
	c := newCase(t)
	const onPaper = "warn election.no_roll voters 尚未导入"
	c.expect(Roll, size(1), onPaper)
	c.expect(Roll, size(1_000_000), onPaper)
	c.expect(Roll, size(1_000_001), onPaper, "block election.voters voters 请填写")
	c.importRoll("")
	assert.EqualValues(t, 8, c.check(Roll, nil).Proposed["voters"])
	c.expect(Roll, size(9), "block election.voters voters 名单共 8 人，当前填写为 9 人")
	c.vet(listing(usual)).on("2026-11-16")
	c.expect(Final, both(arranging, size(3)), "block election.voters voters 名单共 8 人，当前填写为 3 人")
}

func TestCorrectRoll_OnPaperTheNamesGiveTheSize(t *testing.T) {
	t.Parallel()
	c := newCase(t).submit(Roll, func(f *Form) {
		f.Voters = 2
		f.Representatives = list("代甲 代乙")
		f.People = people("主甲")
	})
	striking := func(ground, names string) edit {
		return func(f *Form) {
			f.StruckVoters = slicex.Map(list(names), func(name string) StruckVoter {
				return StruckVoter{Name: name, Ground: ground}
			})
		}
	}
	assert.Empty(t, c.locked(CorrectRoll))
	c.expect(CorrectRoll, nil, "block amend.unchanged struck_voters 请填写除名或补登")
	c.expect(CorrectRoll, func(f *Form) { f.Women = 1 })
	c.expect(CorrectRoll, striking("moved", "赵一"), "ok election.voters struck_voters 由 2 人改为 1 人")
	c.expect(CorrectRoll, striking("", "赵一"), "block form.required struck_voters.0 赵一除名的原因")
	c.expect(CorrectRoll, striking("moved", "赵一 赵二"), "block election.voters struck_voters 不得全部除名")
	c.expect(CorrectRoll, striking("died", "主甲"), "doubt election.struck struck_voters.0 主甲是被提名人")
	c.expect(CorrectRoll, func(f *Form) { f.AddedVoters = list("李新 李新") }, "block election.name added_voters “李新”重复")

	c.submit(CorrectRoll, both(striking("moved", "赵一"), func(f *Form) { f.AddedVoters = list("李新 王新") }))
	c.expectNotice(NoticeRollChanged, "因迁出除名：\n赵一\n补登：\n李新、王新\n说明：已核实\n名单公布时为 2 人。")
	assert.EqualValues(t, 3, c.stored().Voters)
	assert.Contains(t, c.reviewText(), "赵一 迁出")
	c.submit(CorrectRoll, func(f *Form) {
		f.StruckVoters = nil
		f.AddedVoters = list("李新")
		f.Representatives = list("代甲 代丙")
	})
	c.expectNotice(NoticeRollChanged, "恢复登记：\n赵一\n补登有误，予以撤销：\n王新\n不再列为居民代表：\n代乙\n补列为居民代表：\n代丙")
	assert.EqualValues(t, 3, c.stored().Voters)
	assert.Contains(t, declaredIn(Procedure().InVersion(1), CorrectRoll).Writes, "representatives")

	c.importRoll("")
	assert.Equal(t, CorrectRoll.Asks, c.locked(CorrectRoll))
	c.expect(CorrectRoll, striking("moved", "赵一"), "block election.voters struck_voters 名单已导入")
	assert.EqualValues(t, 8, readForm(c.accepted(CorrectRoll, nil)).Voters)
}

func TestNomination_NomineesAreLinesOfTheRoll(t *testing.T) {
	t.Parallel()
	c := newCase(t).importRoll("王芳 王芳 李明 赵迁").enrol().strike("赵迁")
	with := func(name string, numbers ...string) edit {
		return func(f *Form) {
			f.People = people(usual)
			for _, no := range numbers {
				f.People = append(f.People, Person{Name: name, No: no, Office: rules.Member, Sex: female, By: ByParty})
			}
		}
	}

	c.expect(Nomination, with("王芳", "1", "2"))
	c.expect(Nomination, with("王芳", "3"),
		"block election.roll_number people.8 第 3 号不是王芳…00001（1组 1-101）、00002（1组 2-101）")
	c.expect(Nomination, with("王芳", "1", "00001"), "block rules.invalid_names people.9 姓名重复")
	c.expect(Nomination, with("王芳", ""), "warn election.namesake people.8 请填写王芳的名单编号",
		"doubt election.namesake people.8 有 2 位王芳")
	c.expect(Nomination, with("外人", ""), "warn election.stranger people 未找到外人")
	c.expect(Nomination, with("赵迁", ""), "warn election.struck people 请核对是否仍有被选举权")
	assert.Equal(t, 1, c.facts(Nomination, with("外人", "")).Unlisted)
	c.housemates = []elections.RollLine{{Name: "家人"}}
	c.expect(Nomination, with("家人", ""))

	c.submit(Nomination, listing(usual+" 李明")).answer(Vetting, procedure.Agree, nil).publish().strike("李明")
	c.expect(StandDown, withdrawing("委甲"), "block election.struck people 请街道办理")
	c.expect(Renomination, listing(usual+" 李明 赵迁"), "warn election.struck people 李明",
		"block election.struck people 赵迁…请提名其他人选")
}

func TestNomination_TooFewAreAcceptedOnlyWhileNominationsAreOpen(t *testing.T) {
	t.Parallel()
	c := newCase(t).enrol()
	c.expect(Nomination, listing(but("主乙")), "block rules.invalid_election people 主任应选 1 人，候选人仅有 1 人")
	const open = "warn election.nominations_open people 提名于2026年11月1日…截止"
	c.on("2026-11-01").expect(Nomination, listing(but("主乙")), open, "warn rules.invalid_election people 可先行登记")
	assert.True(t, c.facts(Nomination, listing(but("主乙"))).Incomplete)
	assert.False(t, c.facts(Nomination, listing(usual)).Incomplete)

	c.on("2026-11-02")
	first := func(change func(*Person)) edit { return both(listing(usual), func(f *Form) { change(&f.People[0]) }) }
	for born, want := range map[string][]string{
		"2008-11": nil, "2008-12": {"block election.born people 不满 18 周岁"},
		"1900-01": nil, "1899-12": {"block election.born people 格式有误"}, "1978年": {"block election.born people 格式有误"},
	} {
		c.expect(Nomination, first(func(p *Person) { p.Born = born }), want...)
	}

	signed := func(by Nominator, n int64, names string) edit {
		return first(func(p *Person) {
			p.By = by
			p.Signed = n
			p.Nominators = list(names)
		})
	}
	const ten = "一 二 三 四 五 六 七 八 九 十"
	c.expect(Nomination, signed(ByVoters, 10, ten))
	c.expect(Nomination, signed(ByVoters, 11, ten+" 一"), "block election.nominators people “一”重复")
	c.expect(Nomination, signed(ByVoters, 10, "一"), "block election.nominators people 列出 1 位")
	c.expect(Nomination, signed(ByParty, 10, ten), "block election.nominators people 列出 10 位")
	c.expect(Nomination, first(func(p *Person) { p.Sex = "" }), "block form.required people.0.sex 主甲的性别")
}

func TestNamesakes_NoticesTellThemFromTheCandidate(t *testing.T) {
	t.Parallel()
	c := newCase(t).importRoll("主甲 王芳 李明 李明").
		vet(both(listing(usual), func(f *Form) { f.People[0].No, f.People[1].No = "5", "6" })).
		publish()
	for _, what := range []string{NoticeNominees, NoticeFinal} {
		c.expectNotice(what, "本社区有同名选民。本公告中的主甲是选民名单第 00005 号。")
	}

	staffing := func(staff ...Staffer) edit { return func(f *Form) { f.Staff = staff } }
	c.expect(Place, staffing(Staffer{Name: "李明", Duty: Caller}), "warn election.namesake staff.0 名单编号",
		"doubt election.namesake staff.0 有 2 位李明")
	c.expect(Place, staffing(Staffer{Name: "李明（街道干部）", Duty: Caller}, Staffer{Name: "外人", Duty: Caller}))
	c.expect(Place, staffing(Staffer{Name: "主甲", No: "5", Duty: Caller}), "block election.staff staff.0 是候选人")
	c.submit(Place,
		staffing(Staffer{Name: "主甲", No: "1", Duty: Scrutineer}, Staffer{Name: "王芳", No: "2", Duty: Caller}))
	assert.Equal(t, "监票人：主甲（00001）\n唱票人：王芳", c.notice(NoticeStaff))
}

func TestProxies_AreRefusedAtTheirRows(t *testing.T) {
	t.Parallel()
	c := newCase(t).importRoll("王芳 王芳 李明 赵一 赵二 赵三 赵四 赵五 赵六").listed()
	assert.Equal(t, list(usual), c.choices("vetted"))
	giving := func(pairs string) edit {
		return func(f *Form) {
			for pair := range slices.Chunk(list(pairs), 2) {
				f.Proxies = append(f.Proxies, Proxy{Voter: pair[0], Agent: pair[1]})
			}
		}
	}

	const three = "赵一 李明 赵二 李明 赵三 李明"
	c.expect(Proxies, giving(three+" 王芳（2-101） 赵六"))
	c.expect(
		Proxies,
		giving(three+" 赵四 李明 赵五 主甲 赵一 赵六 王芳 赵六 外人 赵六"),
		"block election.namesake proxies.6 有 2 位王芳",
		"block election.proxy proxies.7 未找到外人",
		"block election.proxy proxies.3 4 人以上…每人最多 3 人",
		"block election.proxy proxies.4 是候选人",
		"block election.proxy proxies.5 重复委托",
	)

	c.expect(Proxies, both(giving("外人 赵六"), func(f *Form) { f.Mode = rules.HouseholdReps }),
		"warn election.stranger proxies 未找到外人")
	for _, p := range []Proxy{{Voter: "赵一"}, {Agent: "赵一"}, {Voter: "赵一", Agent: "赵一"}} {
		c.expect(Proxies, func(f *Form) { f.Proxies = []Proxy{p} }, "block election.proxy proxies.0 第 1 项须写明")
	}

	c.on("2026-11-22").expect(Proxies, nil)
	assert.Contains(t, fmt.Sprint(c.check(Proxies, giving(three)).Findings), "请提交空名单")
}

func TestStations_EachGroupVotesAtOne(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed()
	c.groups = list("1组 2组 3组")

	stations := func(groups ...string) edit {
		return func(f *Form) {
			f.Stations = nil
			for i, named := range groups {
				f.Stations = append(f.Stations, Station{Name: fmt.Sprint(i+1, "号站"), Place: "小学", Groups: list(named)})
			}
		}
	}

	const block, warn = "block election.station_groups stations ", "warn election.station_groups stations "
	c.expect(Place, stations(""))
	c.expect(Place, stations("1组", ""))
	c.expect(Place, stations("1组", "2组 3组"))
	c.expect(Place, stations("", ""), warn+"未为各投票站指定居民小组")
	c.expect(Place, stations("1组 2组 3组", ""), warn+"2号站无选民")
	c.expect(Place, stations("1组", "1组 2组 3组"), block+"“1组”重复选择")
	c.expect(Place, stations("1组 2组"), block+"3组尚未分配投票站")
	c.expect(Place, stations("9组", ""), block+"名单中未找到“9组”")
	c.expect(Place, stations("1组", "", ""), block+"请为2号站、3号站选择居民小组")
	c.expect(Place, both(stations("", "1组"), func(f *Form) { f.Stations[1].Mobile = 1 }), block+"是流动票箱")
	second := newCase(t).vet(listing(usual)).on("2026-11-16")
	second.groups = c.groups
	second.expect(Final, both(arranging, stations("9组", "")), block+"名单中未找到“9组”")
	c.groups = list("1组")
	c.expect(Place, stations("", ""))
	c.groups = nil
	c.expect(Place, stations("9组", ""))
}

func TestStations_AMobileBoxServesNamedVotersOnce(t *testing.T) {
	t.Parallel()
	c := newCase(t).importRoll("王芳 王芳 李明").listed()
	box := func(announced int64, voters string) edit {
		return func(f *Form) { f.Stations[1].Mobile, f.Stations[1].Voters = announced, list(voters) }
	}
	const block = "block election.mobile_voter stations "
	c.expect(Place, box(0, "李明 王芳（00001）"))
	c.expect(Place, box(2, ""))
	c.expect(Place, box(2, "李明"), "warn election.mobile_voter stations 流动投票人数为 2 人，其中 1 人尚未登记姓名")
	c.expect(Place, box(0, "王芳"), block+"有 2 位王芳")
	c.expect(Place, box(0, "路人"), block+"未找到路人")
	c.expect(Place, box(0, "李明 李明（00003）"), block+"重复选择")
	c.expect(Place, both(box(0, "李明"), func(f *Form) { f.Stations = f.Stations[1:] }), block+"至少保留一个投票站")
	c.expect(Place, both(box(0, "李明"), func(f *Form) {
		f.Proxies = []Proxy{{Voter: "李明", Agent: "赵一"}}
	}), block+"又委托赵一")
	c.expect(Place, func(f *Form) { f.Hours = "全天" }, "doubt election.hours hours 无法从…识别")
	c.expect(Place, func(f *Form) { f.Stations[1].Name = "一站" }, "block election.station stations 名称为空或重复")
	c.expect(Place, func(f *Form) { f.Mode = rules.ResidentReps }, "block election.station stations 仅设一个投票站")
	c.submit(Place, box(2, "")).expectNotice(NoticePlace, "一站：服务中心\n另设二站，仅供事先登记的 2 位")
	c.add(procedure.NoticePosted, procedure.Posted{What: NoticePlace}, nil)
	c.submit(Place, box(0, "李明")).expectNotice(NoticePlace, "另设二站，仅供事先登记的、无法到…本公告代替此前的同名公告")
	assert.NotContains(t, c.notice(NoticeMobile), "代替")
	newCase(t).listed().expect(Place, box(0, "路人"))
}

func TestWinners_AreComparedWithTheRollAndTheElectionCommittee(t *testing.T) {
	t.Parallel()
	c := newCase(t).importRoll("王芳 王芳 李明").vet(listing(usual + " 委外")).strike("主甲")
	hooks := Hooks(c)
	unlisted, err := hooks.Unlisted(t.Context(), caseNumber, c.form, list("主甲 副甲 委外 李明 路人"))
	require.NoError(t, err)
	assert.Equal(t, list("主甲 路人"), unlisted)
	resolved, err := hooks.ResolveWriteIns(t.Context(), caseNumber, c.form,
		list("委甲（8） 王芳（2-101） 李明（3） 王芳（1组） 王芳 路人（1）"))
	require.NoError(t, err)
	assert.Equal(t, map[string]string{"委甲（8）": "委甲", "王芳（2-101）": "王芳（00002）", "李明（3）": "李明"}, resolved)
	organisers, err := hooks.Organisers(c.form, list("主甲 选乙（1组） 选丁"))
	require.NoError(t, err)
	assert.Equal(t, list("选乙（1组）"), organisers)
}
