package catalog

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/admissions/revision"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/elections/programme"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/grant/project"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/purchase/noticeformat"
	"gongzhi/internal/purchases/small"
	"gongzhi/rules"
)

// change is something that happens to a case after its filing. The head must then contain shows, and not stale.
type change struct {
	play         func(*playedCase)
	shows, stale string
	// impossible says why the procedure's head cannot meet this kind of change. The other fields are then empty.
	impossible string
}

// headChanges are the changes that the head of a procedure must follow.
type headChanges struct {
	filed                         object
	withdrawal, correction, moved []change
}

func TestConformance_TheHeadOfEveryCaseShowsTodaysState(t *testing.T) {
	t.Parallel()
	changesOf := listHeadChanges()
	assert.Len(t, changesOf, len(All()))

	for _, p := range All() {
		row := changesOf[p.Kind]
		byName := map[string][]change{"withdrawal": row.withdrawal, "correction": row.correction, "moved": row.moved}
		for name, changes := range byName {
			t.Run(string(p.Kind)+"/"+name, func(t *testing.T) {
				require.NotEmpty(t, changes, "add the change to listHeadChanges, or say there why it is impossible")
				for _, ch := range changes {
					checkHead(t, newPlayedCase(t, p.Kind, row.filed), ch)
				}
			})
		}
	}
}

func checkHead(t *testing.T, c *playedCase, ch change) {
	if ch.impossible != "" {
		return
	}

	ch.play(c)
	head := c.readHead()

	require.NotEmpty(t, ch.shows)
	assert.Contains(t, head, ch.shows)
	assert.NotContains(t, head, ch.stale)
}

func impossible(why string) []change { return []change{{impossible: why}} }

// edited is a change of one field of the form in force.
func edited(field string, value any, shows, stale string) []change {
	return []change{{play: func(c *playedCase) { c.set(object{field: value}) }, shows: shows, stale: stale}}
}

const (
	onlyTheCase = "only the whole case can be withdrawn, and the head states no result that this would undo"
	noDay       = "the head states no day"
)

func listHeadChanges() map[procedure.Kind]headChanges {
	return map[procedure.Kind]headChanges{
		admission.Kind: admissionChanges(),
		refusal.Kind: {
			filed:      object{"matter": "张贴海报", "demanded": "2027-02-01"},
			withdrawal: impossible(onlyTheCase),
			correction: edited("matter", "发放传单", "发放传单", "张贴海报"),
			moved:      edited("demanded", "2027-02-03", "布置日期 2027年2月3日", "2月1日"),
		},
		revision.Kind: {
			filed:      object{"changes": []object{{"op": "add", "item": object{"title": "值班"}}}},
			withdrawal: impossible(onlyTheCase),
			correction: edited("changes", []object{{"op": "add", "item": object{"title": "凑会"}}}, "增加 凑会", "值班"),
			moved:      impossible(noDay),
		},
		consent.Kind: {
			filed:      object{"question": "是否更换电梯？"},
			withdrawal: impossible("turnout and result are read from the poll, by the polls feature"),
			correction: edited("question", "是否维修电梯？", "维修电梯", "更换电梯"),
			moved:      impossible(noDay),
		},
		convention.Kind:      conventionChanges(),
		programme.Kind:       programmeChanges(),
		party.Kind:           partyChanges(),
		election.Kind:        electionChanges(object{"term": 7}, "选举第 7 届"),
		committee.ByElection: electionChanges(object{"since": "2027-02-01"}, "补选居民委员会"),
		committee.Recall: {
			filed:      object{"signed": 120, "day": "2027-04-24"},
			withdrawal: impossible(onlyTheCase),
			correction: edited("signed", 118, "联名人数 118 人", "120"),
			moved: append(edited("day", "2027-04-27", "投票日 2027年4月27日", "4月24日"),
				edited("next", "2027-05-08", "重新投票日 2027年5月8日", "4月24日")...),
		},
		committee.Departure: {
			filed:      object{"name": "丁一", "day": "2027-02-01"},
			withdrawal: impossible(onlyTheCase),
			correction: edited("name", "丁壹", "成员 丁壹", "丁一"),
			moved:      edited("day", "2027-02-03", "日期 2027年2月3日", "2月1日"),
		},
		elections.Complaint: rulingChanges(),
		elections.Annulment: rulingChanges(),
		elections.Postponement: {
			filed: object{"reason": "汛期", "communities": []string{"甲"}, "until": "2027-09-30"},
			withdrawal: []change{{
				play:  func(c *playedCase) { c.withdraw() },
				shows: "|请示延期至 2027年9月30日",
				stale: "|延期至",
			}},
			correction: edited("communities", []string{"乙"}, "乙社区", "甲社区"),
			moved:      edited("day", "2027-08-07", "9月30日", "8月7日"), // each election can move it again
		},
		small.Kind:         smallPurchaseChanges(),
		purchase.Kind:      purchaseChanges(),
		purchase.Inquiry:   remedyChanges(),
		purchase.Challenge: remedyChanges(),
		purchase.Complaint: remedyChanges(),
		grant.Kind: {
			filed: object{"budget": 500_000_00, "expected": 5, "last": "2027-04-24"},
			// Fewer organisations may apply, or stay, than were expected.
			withdrawal: edited("proposals", []object{{"name": "甲"}}, "总预算 50 万元", "5 个"),
			correction: edited("budget", 400_000_00, "总预算 40 万元", "50 万元"),
			moved:      edited("last", "2027-04-27", "申报截止 2027年4月27日", "4月24日"),
		},
		grant.Project: {
			filed: object{"fen": 80_000_00, "from": "2027-04-01", "until": "2027-12-31", "mid": "2027-08-07"},
			withdrawal: []change{{
				play:  func(c *playedCase) { c.on("2027-06-10").pass(project.Termination.Name, nil) },
				shows: "项目时间 2027年4月1日至6月10日",
				stale: "8月7日",
			}},
			correction: edited("fen", 60_000_00, "资助金额 6 万元", "8 万元"),
			moved:      edited("from", "2027-05-01", "项目时间 2027年5月1日至12月31日", "4月1日"),
		},
	}
}

func admissionChanges() headChanges {
	publish := func(c *playedCase) *playedCase { return c.pass(admission.Publication.Name, nil) }
	return headChanges{
		filed: object{"communities": []string{"甲", "乙"}, "start": "2027-04-01", "end": "2027-12-31", "fen": 900_00},
		withdrawal: append(edited("communities", []string{"甲"}, "涉及社区 甲社区|", "乙社区"),
			change{
				play:  func(c *playedCase) { publish(c).on("2027-06-10").withdraw() },
				shows: "工作时间 2027年4月1日至6月10日",
				stale: "12月31日",
			},
			change{play: func(c *playedCase) { publish(c).withdraw() }, shows: "涉及社区", stale: "4月1日"},
			change{
				play:  func(c *playedCase) { c.set(object{"urgent": true}).on("2027-04-03").withdraw() },
				shows: "工作时间 2027年4月1日至4月3日",
				stale: "12月31日",
			},
		),
		correction: edited("fen", 800_00, "每社区经费 800 元", "900"),
		moved: []change{{
			play:  func(c *playedCase) { publish(c.on("2027-04-09")) },
			shows: "工作时间 2027年4月9日至12月31日",
			stale: "4月1日",
		}},
	}
}

func conventionChanges() headChanges {
	meet := func(c *playedCase) *playedCase {
		return c.pass(convention.Assembly.Name, object{"held": "2027-04-27", "present": 40, "yes": 15})
	}
	return headChanges{
		filed: object{"why": "养犬", "meeting_day": "2027-04-24"},
		withdrawal: []change{{ // the draft on which the meeting has voted is taken back
			play:  func(c *playedCase) { meet(c).pass(convention.Draft.Name, nil) },
			shows: "养犬",
			stale: "15 人",
		}},
		correction: []change{{
			play:  func(c *playedCase) { meet(c).set(object{"yes": 25}) },
			shows: "同意 25 人",
			stale: "15 人",
		}},
		moved: []change{
			{play: func(c *playedCase) { meet(c) }, shows: "会议日期 2027年4月27日", stale: "4月24日"},
			{play: func(c *playedCase) { meet(c).enter(convention.Assembly.Name) }, shows: "养犬", stale: "4月27日"},
		},
	}
}

// programmeChanges has changes that are made in the cases of the communities, and leave no trace in the programme.
func programmeChanges() headChanges {
	elsewhere := func(stale string) change {
		return change{play: func(*playedCase) {}, shows: "以各社区的办件为准", stale: stale}
	}
	return headChanges{
		filed:      object{"communities": []string{"甲", "乙"}, "party_day": "2027-04-24", "day": "2027-06-05"},
		withdrawal: []change{elsewhere("乙社区"), elsewhere("2 个")},
		correction: impossible("its fields are final, and are corrected in the cases of the communities"),
		moved:      []change{elsewhere("4月24日"), elsewhere("6月5日")},
	}
}

func partyChanges() headChanges {
	meet := func(c *playedCase) *playedCase {
		return c.on("2027-04-27").pass(party.Assembly.Name, object{"held": "2027-04-27", "secretary": "丁一"})
	}
	move := func(c *playedCase) *playedCase { return c.pass(party.MoveDay.Name, object{"day": "2027-05-08"}) }
	return headChanges{
		filed: object{"term": 7, "day": "2027-04-24", "seats": 3, "people": []string{"丁一", "王二", "张三", "李四"}},
		withdrawal: append(edited("withdrawn", []string{"李四"}, "委员名额 3 名", "4 人"), change{
			play:  func(c *playedCase) { meet(c).set(object{"unseated": []string{"丁一"}}).enter(party.Session.Name) },
			shows: "委员名额 3 名",
			stale: "丁一",
		}),
		correction: []change{{
			play:  func(c *playedCase) { meet(c).set(object{"secretary": "丁壹"}) },
			shows: "书记 丁壹",
			stale: "丁一",
		}},
		moved: []change{
			{play: func(c *playedCase) { move(c) }, shows: "党员大会 2027年5月8日", stale: "4月24日"},
			{play: func(c *playedCase) { meet(c) }, shows: "党员大会 2027年4月27日", stale: "4月24日"},
			{play: func(c *playedCase) { meet(move(c)) }, shows: "党员大会 2027年4月27日", stale: "5月8日"},
			{
				play:  func(c *playedCase) { move(meet(c).enter(party.Assembly.Name)) }, // the meeting has failed
				shows: "党员大会 2027年5月8日",
				stale: "4月27日",
			},
		},
	}
}

// electionChanges serves elections and by-elections. own are the fields of one of them, and undecided is its line
// without winners.
func electionChanges(own object, undecided string) headChanges {
	own["community"], own["day"] = "甲", "2027-04-24"
	own["members"] = 2
	own["people"] = []object{{"name": "丁一"}, {"name": "王二"}, {"name": "张三"}}

	count := func(c *playedCase, winners ...string) *playedCase {
		result := rules.ElectionResult{State: rules.ElectionValid, Next: rules.NextCompleted}
		for _, name := range winners {
			result.Seated = append(result.Seated, rules.Seated{Name: name, Office: rules.Member})
		}
		counted := procedure.Counted{Ballot: 1, State: result.State, Next: result.Next}
		return c.record(procedure.BallotCounted, counted, elections.Tally{Result: result}).enter(election.Review.Name)
	}
	annul := func(what object) func(*playedCase) {
		return func(c *playedCase) {
			c.ruling = newPlayedCase(c.t, elections.Annulment, object{"community": "甲", "election": playedNumber})
			c.ruling.set(what).post(procedure.Posted{What: elections.NoticeAnnulled}, nil)
			count(c, "丁一", "王二")
		}
	}

	return headChanges{
		filed: own,
		withdrawal: append(edited("withdrawn", []string{"张三"}, "名额 2 名", "3 人"),
			change{play: func(c *playedCase) { count(count(c, "丁一", "王二"), "丁一") }, shows: "当选：丁一", stale: "王二"},
			change{play: annul(object{"scope": "winners", "winners": []string{"王二"}}), shows: "当选：丁一", stale: "王二"},
			change{play: annul(object{"scope": elections.Whole}), shows: undecided, stale: "丁一"},
		),
		correction: edited("members", 4, "名额 4 名", "2 名"),
		moved:      edited("day", "2027-04-27", "选举日 2027年4月27日", "4月24日"),
	}
}

func rulingChanges() headChanges {
	return headChanges{
		filed:      object{"points": "票箱未封", "community": "甲"},
		withdrawal: impossible("a ruling enters the form when it is announced, and cannot be taken back"),
		correction: edited("points", "冒领选票", "冒领选票", "票箱未封"),
		moved:      edited("day", "2027-08-07", "甲社区", "8月7日"), // the repeated election can move it again
	}
}

func smallPurchaseChanges() headChanges {
	return headChanges{
		filed: object{"need": "维修空调", "amount": 9_000_00, "from": "2027-04-01", "until": "2027-04-24"},
		withdrawal: []change{{
			play:  func(c *playedCase) { c.enter(small.Performance.Name).on("2027-04-10").terminateContract() },
			shows: "时间 2027年4月1日至4月10日",
			stale: "4月24日",
		}},
		correction: edited("amount", 8_000_00, "金额 8,000 元", "9,000"),
		moved:      edited("accepted_on", "2027-04-27", "验收日期 2027年4月27日", "4月24日"),
	}
}

func purchaseChanges() headChanges {
	won := func(name string) noticeformat.NoticeFacts {
		return noticeformat.NoticeFacts{Winner: &noticeformat.NamedWinner{Name: name, Price: 900_000_00}}
	}
	award := func(c *playedCase) *playedCase {
		return c.pass(purchase.Decided, nil).post(procedure.Posted{What: purchase.NoticeResult + "-1"}, won("东风"))
	}
	decline := func(c *playedCase) {
		award(c).record(procedure.StageLeft, procedure.Left{Stage: purchase.Signed, Answer: purchase.Declined}, nil)
	}
	respell := func(c *playedCase) {
		result := procedure.NoticeID(playedNumber, int64(len(award(c).events)))
		c.record(procedure.CaseCorrected, procedure.Corrected{}, c.form)
		c.post(procedure.Posted{Corrects: result}, won("东丰"))
	}
	terminate := func(c *playedCase) { award(c).pass(purchase.Signed, nil).on("2027-06-10").terminateContract() }

	return headChanges{
		filed: object{"need": "送餐", "budget": 960_000_00, "from": "2027-04-01", "until": "2027-12-31"},
		withdrawal: []change{
			{play: decline, shows: "预算 96 万元", stale: "东风"},
			{play: func(c *playedCase) { award(c).withdraw() }, shows: "预算 96 万元", stale: "东风"},
			{play: terminate, shows: "服务期限 2027年4月1日至6月10日", stale: "12月31日"},
		},
		correction: []change{{play: respell, shows: "成交供应商 东丰", stale: "东风"}},
		moved:      edited("from", "2027-05-01", "服务期限 2027年5月1日至12月31日", "4月1日"),
	}
}

func remedyChanges() headChanges {
	return headChanges{
		filed:      object{"points": "评分有误", "by": "东风", "received": "2027-02-01"},
		withdrawal: impossible(onlyTheCase),
		correction: edited("by", "东丰", "供应商 东丰", "东风"),
		moved:      edited("received", "2027-02-03", "收到日期 2027年2月3日", "2月1日"),
	}
}
