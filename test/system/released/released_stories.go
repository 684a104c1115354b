package released

import (
	"maps"
	"slices"
	"time"

	"gongzhi/app/demo"
	"gongzhi/calendar"
	"gongzhi/procedure"
)

// KeptOn is the day on whose morning the data of a release is kept.
var KeptOn = Civil("2026-12-22")

// Civil parses a date such as 2026-11-08.
func Civil(text string) calendar.Date {
	d, err := calendar.ParseDate(text)
	if err != nil {
		panic(err) // a constant of the tests
	}
	return d
}

// releasedStories has a case of every procedure that is under way on keptOn, elections and purchases at several stages.
// Refusals, revisions, and version 1 of admissions and votes are in live. The steps before keptOn are in the kept data:
// changing them changes nothing there.
func releasedStories() *Script {
	script := NewScript()
	script.elections()
	script.midterm()
	script.party()
	script.purchases()
	script.grants()
	script.templates()
	script.secondVersions()
	script.thirdVersions()
	script.fourthVersions()
	script.seventhFormat()
	script.eighthFormat()
	script.ninthFormat()
	script.earlierDays()
	script.correctedDefinitions()
	script.continuedCases()

	script.on("small purchase", Civil("2026-12-21"), Files(buyer, "small-purchase", fields{
		"title":       "音响租赁",
		"item":        "活动服务",
		"supplier":    "示例-东风商行",
		"amount":      3000_00,
		"budget_line": "社区工作经费",
		"from":        "2026-12-21",
	}), Says(buyerHead, "approval", "agree"))
	script.on(
		"small purchase",
		KeptOn,
		Fills(buyer, "acceptance", "submit", fields{"accepted_on": "2026-12-21", "final": 2800_00}),
		Fills(buyer, "payment", "paid", fields{"paid_on": "2026-12-21", "voucher": "零星-0031"}),
		endsWith(procedure.Completed, "已支付 2,800.00 元"),
	)

	script.on("convention", Civil("2026-11-30"), Files("sq0101.tao", "convention", fields{
		"title": "槐荫社区居民公约",
		"why":   "补上养犬的约定。",
		"text":  "一、遛狗牵绳。\n二、电动自行车不进楼道。",
		"body":  "representatives",
	}), Says("sq0101.jing", "study", "agree"))
	script.on("convention", Civil("2026-12-23"), Fills("sq0101.tao", "draft", "submit", fields{}))
	script.on(
		"convention",
		Civil("2027-01-06"),
		Fills("sq0101.tao", "assembly", "submit", fields{
			"held":     "2027-01-06",
			"eligible": 45,
			"present":  40,
			"yes":      36,
		}),
		Says("sq0101.tao", "report", "submit"),
		reaches("jd01.jin", "filing"),
	)

	script.on(
		"definition",
		Civil("2026-12-14"),
		Files("sq0101.jing", "xw-transfer", fields{
			"member":      "示例-林迁",
			"phone":       "13900000000",
			"reason":      "工作变动",
			"where":       "区外或者单位的党组织",
			"destination": "示例公司党委",
			"dues":        "2026年12月",
		}),
		Says("sq0101.jing", "review", "agree"),
		Says("jd01.dang", "issue", "outside"),
	)
	script.on("definition", KeptOn, Says("sq0101.jing", "receipt", "received"),
		endsWith(procedure.Completed, "组织关系已转入示例公司党委"))
	script.latestVersions()
	return script
}

// templates has definitions of format 2 under way: one between two yearly rounds, one on public display with a running
// clock, and one at a post of the district's own. They have computed, private and file fields, rows, letters and
// register entries.
func (s *Script) templates() {
	const director, office, bureau = "sq0101.tao", "jd01.jin", "mzj.min"
	story := "allowance between two years"
	s.on(story, Civil("2026-11-30"), filesTemplate(director, "allowance", fields{
		"elder":     "示例-寿康",
		"community": "0101",
		"card":      demo.PersonNumber("19440305", 1),
		"phone":     "13900000002",
		"account":   "示例银行 0001",
	}, "papers"), Says(director, "verify", "submit"))
	s.on(
		story,
		Civil("2026-12-14"),
		Says(office, "examine", "agree"),
		Says(bureau, "grant", "agree"),
		Says(bureau, "first_pay", "paid"),
	)
	s.on(story, Civil("2027-12-20"), Says(director, "alive", "gone"), endsWith(procedure.Completed, "津贴已停发"))

	story = "subsistence on display"
	card := demo.PersonNumber("19700412", 2)
	s.on(
		story,
		Civil("2026-12-21"),
		filesTemplate(
			director,
			"subsistence",
			fields{
				"applicant": "示例-何难",
				"community": "0101",
				"card":      card,
				"phone":     "13900000003",
				"household": []fields{{"name": "示例-何难", "relation": "本人", "card": card, "income": 300_00}},
				"hardship":  "患病，不能工作。",
			},
			"hukou",
			"mandate",
		),
		Says(office, "intake", "accept"),
		Fills(office, "means", "submit", fields{"standard": 800_00, "verified": 300_00}),
	)
	s.on(story, Civil("2027-01-06"), Says("jd01.shao", "confirm", "agree"))
	s.on(
		story,
		Civil("2027-07-12"),
		Says(office, "periodic", "changed"),
		Says("jd01.shao", "adjust", "stop"),
		endsWith(procedure.Completed, "已退出低保"),
	)

	story = "expenses at an own post"
	s.on(
		story,
		Civil("2026-12-21"),
		filesTemplate("sq0101.bao", "expenses", fields{
			"purpose": "冬至活动",
			"heading": "日常工作经费",
			"payee":   "示例-包账 0002",
			"receipts": []fields{
				{"day": "2026-12-18", "item": "食材", "amount": 1500_00},
				{"day": "2026-12-19", "item": "桌椅", "amount": 600_00},
			},
		}, "vouchers"),
		Says("sq0101.jing", "secretary_signs", "agree"),
		Says(director, "director_signs", "agree"),
		Says(office, "office_checks", "agree"),
	)
	s.on(
		story,
		KeptOn,
		Says("jd01.zheng", "chief_approves", "agree"),
		Says("jd01.cai", "recheck", "agree"),
		Says("jd01.chu", "pay", "paid"),
		endsWith(procedure.Completed, "已报销 2,100.00 元"),
	)
}

const (
	pollingStation = "第一投票站"
	votersOnRoll   = 120
)

// community has the logins of those who hold an election.
type community struct{ code, street, director, Organiser, witness string }

var (
	huaiyin   = community{"0101", "jd01.jin", "sq0101.tao", "sq0101.song", "sq0101.zhong"}
	shiliu    = community{"0102", "jd01.jin", "sq0102.jiang", "sq0102.liu", "sq0102.lu"}
	tingyu    = community{"0103", "jd01.jin", "sq0103.qi", "sq0103.cheng", "sq0103.mei"}
	Chaosheng = community{"0201", "jd02.wei", "sq0201.xie", "sq0201.chi", "sq0201.luo"}
	dengta    = community{"0202", "jd02.wei", "sq0202.zou", "sq0202.deng", "sq0202.ding"}
)

func (c community) names(numbers ...int) (all []string) {
	for _, n := range numbers {
		all = append(all, voterName(c.code, n))
	}
	return all
}

// candidates nominates the voters from one number up to another.
func (c community) candidates(office string, from, to int) (all []fields) {
	for n := from; n <= to; n++ {
		all = append(all, fields{
			"name":   voterName(c.code, n),
			"office": office,
			"sex":    []string{"female", "male"}[n%2],
			"by":     "party",
		})
	}
	return all
}

// votes are those of the candidates for an office, beginning with the voter of a number.
func (c community) votes(office string, from int, votes ...int) fields {
	var all []fields
	for i, n := range votes {
		all = append(all, fields{"name": voterName(c.code, from+i), "for": n})
	}
	return fields{"office": office, "votes": all}
}

// counts has a sheet of 100 ballots entered twice, counted and confirmed.
func (c community) counts(n int, offices ...fields) []ScriptAct {
	sheet := fields{"issued": 100, "returned": 100, "offices": offices}
	return []ScriptAct{
		enters(c.Organiser, n, sheet),
		enters(c.witness, n, sheet),
		Says(c.Organiser, "count", "submit"),
		Says(c.witness, "witness", "agree"),
	}
}

func evening(day calendar.Date) time.Time { return day.Start().Add(20 * time.Hour) }

func (c community) prepares() []ScriptAct {
	return []ScriptAct{
		Says(c.street, "audit", "publish"),
		Fills(c.director, "committee", "submit", fields{"organisers": c.names(20, 21, 22, 23, 24)}),
		Fills(c.Organiser, "method", "submit", fields{"mode": "all_voters", "chairs": 1, "vices": 1, "members": 3}),
	}
}

// arrangements returns the hours, the station and the staff of a poll.
func (c community) arrangements() fields {
	var staff []fields
	for i, duty := range []string{"scrutineer", "scrutineer", "issuer", "counter", "writer"} {
		staff = append(staff, fields{"name": voterName(c.code, 30+i), "duty": duty})
	}
	return fields{
		"hours":    "8:00 至 18:00",
		"stations": []fields{{"name": pollingStation, "place": "党群服务中心"}},
		"staff":    staff,
	}
}

// nominees has voters 0 and 1 stand for the chair, 2 and 3 for the deputy, and 4 to 7 for three seats.
func (c community) nominees() []fields {
	return slices.Concat(c.candidates("chair", 0, 1), c.candidates("vice_chair", 2, 3), c.candidates("member", 4, 7))
}

// campaign goes from the roll to the eve of the poll.
func (s *Script) campaign(story string, c community, day calendar.Date, people []fields) {
	s.on(story, day.AddDays(-25), enrols(c.Organiser, c.code, votersOnRoll),
		Fills(c.Organiser, "roll", "submit", fields{"voters": votersOnRoll}))
	s.on(
		story,
		day.AddDays(-18),
		Fills(c.Organiser, "nomination", "submit", fields{"people": people}),
		Says(c.street, "vetting", "agree"),
		Says(c.Organiser, "nominees", "publish"),
		Says(c.Organiser, "decision", "submit"),
	)
	s.on(story, day.AddDays(-6), Fills(c.Organiser, "final", "submit", fields{}),
		Fills(c.Organiser, "place", "submit", c.arrangements()),
		Fills(c.Organiser, "proxies", "submit", fields{}), Says(c.Organiser, "candidates_meeting", "submit"))
}

// Election goes from the filing to the first count.
func (s *Script) Election(story string, c community, day calendar.Date, members ...int) {
	s.on(story, day.AddDays(-60), Files(c.street, "election", fields{
		"community": c.code,
		"term":      7,
		"day":       day,
		"chooser":   "representatives",
	}))
	s.on(story, day.AddDays(-46), c.prepares()...)
	s.campaign(story, c, day, c.nominees())
	s.at(story, evening(day),
		c.counts(1, c.votes("chair", 0, 70, 30), c.votes("vice_chair", 2, 65, 35), c.votes("member", 4, members...))...)
}

// certifies goes from the filing of the result to the end.
func (c community) certifies() []ScriptAct {
	return []ScriptAct{
		Says(c.street, "review", "agree"),
		Says(c.Organiser, "handover", "submit"),
		Fills(c.director, "leaders", "submit", fields{"supervisors": c.names(40, 41, 42)}),
		endsWith(procedure.Completed, "应选 5 人，当选 5 人"),
	}
}

func (s *Script) elections() {
	const ended = "election ended"
	day := Civil("2026-11-08")
	s.on(ended, day.AddDays(-60), Files(Chaosheng.street, "election", fields{
		"version":   4,
		"community": Chaosheng.code,
		"term":      7,
		"day":       day,
		"chooser":   "representatives",
	}))
	s.on(ended, day.AddDays(-46), Chaosheng.prepares()...)
	s.shortCampaign(ended, Chaosheng, day, Chaosheng.nominees())
	s.at(ended, evening(day), Chaosheng.countsCommittee(90, 85, 80, 45)...)
	s.on(ended, day.AddDays(1), Chaosheng.endsElection()...)

	for _, e := range []struct {
		story string
		in    community
		day   string
	}{
		{story: "election before the poll", in: shiliu, day: "2026-12-27"},
		{story: "election before nomination", in: tingyu, day: "2027-01-10"},
	} {
		s.Election(e.story, e.in, Civil(e.day), 90, 85, 80, 45)
		s.on(e.story, Civil(e.day).AddDays(1), e.in.certifies()...)
	}
	s.retire("election before nomination", KeptOn.Start()) // its community has the election of version 2
	s.retire("election before the poll", KeptOn.Start())   // its community has the election of version 3

	const second = "election before a second ballot"
	s.Election(second, dengta, Civil("2026-12-20"), 95, 90, 50, 45)
	s.on(second, KeptOn, Fills(dengta.Organiser, "arrange", "submit", fields{"next": "2026-12-27"}))
	s.at(second, evening(Civil("2026-12-27")), dengta.counts(2, dengta.votes("member", 6, 60, 40))...)
	s.on(second, Civil("2026-12-28"), dengta.certifies()...)
	s.retire(second, KeptOn.Start()) // its community has the election of version 4

	s.on("programme", Civil("2026-12-21"), Files(huaiyin.street, "election-programme", fields{
		"communities": []string{huaiyin.code},
		"term":        7,
		"day":         "2027-03-07",
		"chooser":     "representatives",
		"parts":       "both",
		"party_term":  5,
		"party_day":   "2027-01-29",
		"party_seats": 5,
	}))
	s.on("election of a programme", Civil("2026-12-21"), openedBy("programme", "election"))
	s.on("party of a programme", Civil("2026-12-21"), openedBy("programme", "party"))
	s.on("election of a programme", KeptOn, huaiyin.prepares()...)
	s.on(
		"party of a programme",
		KeptOn,
		Fills("sq0101.jing", "request", "submit", fields{}),
		Says(huaiyin.street, "reply", "object"),
		endsWith(procedure.Rejected, "暂不换届"),
	)
	s.on("election of a programme", Civil("2026-12-23"), withdraws(huaiyin.street))
	s.on("programme", Civil("2026-12-23"), Says(huaiyin.street, "conclude", "submit"),
		endsWith(procedure.Completed, "共 1 个"))
}

// plansByElection submits the scheme for one open seat in a committee of five.
func (c community) plansByElection(day calendar.Date) ScriptAct {
	sitting := slices.Concat(c.candidates("chair", 0, 0), c.candidates("vice_chair", 2, 2),
		c.candidates("member", 4, 4), c.candidates("member", 6, 6))
	for _, member := range sitting {
		delete(member, "by")
	}
	return Fills(c.Organiser, "scheme", "submit", fields{
		"mode":    "all_voters",
		"members": 1,
		"size":    5,
		"sitting": sitting,
		"day":     day,
	})
}

// midterm has a member of an elected committee resign and his seat filled, a departure and a recall.
func (s *Script) midterm() {
	community := Chaosheng
	s.on(
		"departure ended",
		Civil("2026-11-23"),
		Files(community.street, "departure", fields{
			"version":   3,
			"community": community.code,
			"name":      voterName(community.code, 5),
			"cause":     "resignation",
			"day":       "2026-11-10",
			"proof":     "辞职书（示例）",
			"serving":   5,
		}),
		Fills(community.director, "adopt", "submit", fields{
			"body":     "representatives",
			"held":     "2026-11-23",
			"eligible": 45,
			"present":  40,
			"yes":      36,
		}),
		Says(community.street, "change", "publish"),
	)
	day := Civil("2027-01-10")
	s.campaign("by-election", community, day, community.candidates("member", 8, 9))
	s.at("by-election", evening(day), community.counts(1, community.votes("member", 8, 60, 40))...)
	s.on("by-election", day.AddDays(1), Says(community.street, "review", "agree"),
		endsWith(procedure.Completed, "现有成员 5 人"))
	s.retire("by-election", KeptOn.Start()) // its community has the by-election of version 3

	ended := map[string]string{"election": "election ended"}
	s.on("election complaint", Civil("2026-12-21"), filesAbout(community.street, "election-complaint",
		fields{"community": community.code, "by": "示例-申诉人", "received": "2026-12-21", "points": "唱票没有公开。"}, ended))
	s.on("election complaint", KeptOn, Says(community.street, "decide", "object"),
		endsWith(procedure.Rejected, "申诉不成立"))
	s.on("election void", Civil("2026-12-21"),
		filesAbout(community.street, "election-void", fields{"community": community.code, "points": "唱票没有公开。"}, ended))
	s.on("election void", KeptOn, Says(community.street, "annul", "abandon"), endsWith(procedure.Rejected, "不认定无效"))
	s.on("postponement", Civil("2026-12-21"), Files(community.street, "election-postponement", fields{
		"communities": []string{community.code},
		"until":       "2032-03-31",
		"reason":      "整体搬迁。",
	}))
	s.on("postponement", KeptOn, Says("zfb.yan", "approve", "object"), endsWith(procedure.Rejected, "不批准延期"))

	community = huaiyin
	s.on("departure", Civil("2026-12-21"), Files(community.street, "departure", fields{
		"community": community.code,
		"name":      "示例-海平",
		"cause":     "death",
		"day":       "2026-12-18",
		"proof":     "死亡证明（示例）",
		"serving":   7,
	}))
	s.on(
		"departure",
		KeptOn,
		Says(community.street, "verify", "agree"),
		Says(community.street, "change", "publish"),
		endsWith(procedure.Completed, "职务已终止"),
	)

	s.on(
		"recall",
		Civil("2026-12-14"),
		Files(community.street, "recall", fields{
			"community": community.code,
			"received":  "2026-12-14",
			"by":        "all_voters",
			"signed":    30,
			"all":       votersOnRoll,
			"people":    []fields{{"name": voterName(community.code, 9), "office": "member"}},
			"reasons":   "分管的账目一年没有公开。",
			"serving":   7,
		}),
		Says(community.street, "check", "accept"),
		Fills(community.street, "defence", "submit", fields{"defence": "账目已经补登。"}),
		Fills(community.director, "call", "submit", fields{
			"mode":     "all_voters",
			"voters":   votersOnRoll,
			"day":      "2026-12-27",
			"hours":    "8:00 至 18:00",
			"stations": []fields{{"name": pollingStation, "place": "党群服务中心"}},
		}),
	)
	s.at("recall", evening(Civil("2026-12-27")), community.counts(1, fields{
		"office": "recalled",
		"votes":  []fields{{"name": voterName(community.code, 9), "for": 70, "against": 30}},
	})...)
	s.on("recall", Civil("2026-12-28"), Says(community.street, "change", "publish"),
		endsWith(procedure.Completed, "罢免通过：1 人"))
}

// partyElection goes from the request to the count of the members' meeting.
func (s *Script) partyElection(story string, c community, secretary string, day calendar.Date, votes ...int) {
	s.on(
		story,
		day.AddDays(-14),
		Files(secretary, "party", fields{"term": 5, "day": day, "seats": 5}),
		Fills(c.street, "reply", "agree", fields{"departments": []string{"XW-ZZB"}}),
		Fills(secretary, "recommend", "submit", fields{"people": c.names(50, 51, 52, 53, 54, 55)}),
		Says("zzb.he", "vetting", "agree"),
		Says(c.street, "approve", "agree"),
	)
	s.on(story, day, Fills(secretary, "meeting", "submit", fields{
		"held":     day,
		"due":      46,
		"present":  37,
		"issued":   37,
		"returned": 37,
		"votes":    c.votes("", 50, votes...)["votes"],
	}))
}

func (s *Script) party() {
	const secretary = "sq0102.duan"
	s.partyElection("party", shiliu, secretary, Civil("2026-12-23"), 36, 33, 30, 28, 26, 18)
	s.on(
		"party",
		Civil("2026-12-23"),
		Fills(secretary, "session", "submit", fields{"secretary": voterName(shiliu.code, 50)}),
		Says(shiliu.street, "approval", "agree"),
		corrects(secretary, "votes", shiliu.votes("", 50, 36, 33, 30, 28, 26, 17)["votes"], procedure.Reconsider),
		Says(shiliu.street, "approval", "agree"),
		Says(secretary, "handover", "submit"),
		endsWith(procedure.Completed, "应选 5 人，当选 5 人"),
	)
}

const (
	buyer     = "jd01.jin"
	buyerHead = "jd01.shao"
	regulator = "czj.bei"
)

var (
	ankang    = supplier{"示例-安康养老", "91350100M000100Y43"}
	nuanyang  = supplier{"示例-暖阳服务", "52110108MJ01234562"}
	linli     = supplier{"示例-邻里家政", "52510100MJ0000018W"}
	suppliers = []supplier{ankang, nuanyang, linli}
	prices    = map[string]int64{ankang.name: 900_000_00, nuanyang.name: 920_000_00, linli.name: 940_000_00}
)

// invitation goes from the filing to the notice of a purchase whose offers are opened on a day.
func (s *Script) invitation(story, item string, open, from calendar.Date) {
	s.invitationBy("talks", 14, story, item, open, from)
}

// invitationBy is invitation by any channel, with so many days for offers.
func (s *Script) invitationBy(channel string, days int, story, item string, open, from calendar.Date) {
	s.on(story, open.AddDays(-days-49), Files(buyer, "purchase", fields{
		"title":       item,
		"item":        item,
		"nature":      "service",
		"communities": []string{"0101"},
		"need":        "为 75 岁以上独居老人服务。",
		"from":        from,
		"until":       "2027-11-30",
		"budget":      960_000_00,
		"budget_line": item + "（2026 年度）",
		"channel":     channel,
		"reserve":     "open",
		"kept_why":    "按政策优先由社会组织承接",
		"start":       open.AddDays(-days),
	}), Says("sq0101.tao", "voices", "agree"))
	s.on(
		story,
		open.AddDays(-days-35),
		Fills(buyer, "need", "submit", fields{
			"survey": open.AddDays(-days - 36),
			"asked":  []string{ankang.name, nuanyang.name, linli.name},
			"heard":  "已采纳居民的意见。",
		}),
		Says(regulator, "funding", "accept"),
		Says("jd01.rong", "counsel", "agree"),
		Says(buyer, "intent", "publish"),
		Says("jd01.ren", "general", "agree"),
		Says("jd01.ren", "focused", "agree"),
	)
	s.on(story, open.AddDays(-days), Fills(buyer, "start", "publish", fields{"open": open}))
}

// opening has three sealed offers handed in and opened.
func (s *Script) opening(story string, open calendar.Date) {
	var bidders []fields
	for _, firm := range suppliers {
		s.on(story, open.AddDays(-14), firm.bids(prices[firm.name]))
		bidders = append(bidders, fields{"name": firm.name, "passed": true})
	}
	s.on(story, open, reaches(buyer, "open"), unseals(buyer, prices),
		Fills(buyer, "open", "submit", fields{"bidders": bidders}))
}

// offers have the sealed prices and equal marks.
func offers() (all []fields) {
	for _, firm := range suppliers {
		all = append(all, fields{"name": firm.name, "price": prices[firm.name], "points": "350"})
	}
	return all
}

// awards goes from the evaluation report to the notice of the result.
func awards(offers []fields) []ScriptAct {
	judges := []fields{{"name": "示例-邵评", "expert": false}}
	for _, name := range []string{"示例-岑评", "示例-卞评", "示例-祁评", "示例-裴评"} {
		judges = append(judges, fields{"name": name, "expert": true})
	}
	return []ScriptAct{
		Fills(buyer, "report", "submit", fields{"weight": 20, "deduction": 10, "judges": judges, "offers": offers}),
		Says(buyerHead, "decide", "agree"),
		Says(buyer, "result", "publish"),
		publishes(ankang.name),
	}
}

func signs(first string) []ScriptAct {
	return []ScriptAct{
		Fills(buyer, "signed", "submit", fields{
			"parts": []fields{{"day": first, "price": 100_000_00}, {"day": "2027-11-30", "price": 800_000_00}},
		}),
		Says(buyer, "contract_notice", "publish"),
		Says(buyer, "contract_filing", "submit"),
	}
}

func (s *Script) purchases() {
	s.on("suppliers", Civil("2026-09-07"), ankang.registers, nuanyang.registers, linli.registers)
	later := Civil("2027-03-01")

	story := "purchase before the notice"
	s.invitation(story, "助洁服务", Civil("2027-01-11"), later)

	story = "purchase with sealed offers"
	s.invitation(story, "助浴服务", Civil("2026-12-28"), later)
	s.opening(story, Civil("2026-12-28"))
	s.on(story, Civil("2026-12-28"), awards(offers())...)
	s.on(
		"inquiry",
		Civil("2026-12-21"),
		filesAbout(buyer, "purchase-inquiry", fields{"by": linli.name, "received": "2026-12-21", "points": "节假日是否服务？"},
			map[string]string{"purchase": story}),
	)
	s.on("inquiry", KeptOn, Says(buyer, "reply", "submit"), endsWith(procedure.Completed, ""))

	story = "purchase before the report"
	s.invitation(story, "助医服务", Civil("2026-12-21"), later)
	s.opening(story, Civil("2026-12-21"))
	s.on(story, KeptOn, awards(offers())...)
	s.on(story, Civil("2027-01-11"), signs("2027-05-31")...)

	story = "purchase under challenge"
	s.invitation(story, "助行服务", Civil("2026-12-07"), later)
	s.opening(story, Civil("2026-12-07"))
	s.on(story, Civil("2026-12-07"), awards(offers())...)
	s.on("challenge", Civil("2026-12-16"), filesAbout(buyer, "purchase-challenge", fields{
		"by":       nuanyang.name,
		"received": "2026-12-16",
		"about":    "outcome",
		"points":   "评分有误，请求复核。",
		"holds":    true,
	}, map[string]string{"purchase": story}))
	s.on("challenge", KeptOn, Says(buyerHead, "answer", "object"))
	s.on(story, Civil("2026-12-23"), signs("2027-05-31")...)

	story = "purchase in service"
	s.invitation(story, "助餐服务", Civil("2026-11-09"), Civil("2026-12-01"))
	s.opening(story, Civil("2026-11-09"))
	s.on(story, Civil("2026-11-09"), awards(offers())...)
	s.on(
		story,
		Civil("2026-11-23"),
		append(
			signs("2026-12-31"),
			registersContract(buyer, ankang, []fields{
				{"year": 2027, "fen": 900_000_00, "basis": "2027 年部门预算"},
			}, 100_000_00, 800_000_00),
		)...,
	)
	s.on(story, Civil("2026-12-21"), books("sq0101.tao", fields{
		"work": fields{"milestone": 1, "community": "0101", "day": "2026-12-21", "people": 60, "text": "送餐"},
	}))
	s.on(
		story,
		Civil("2027-01-06"),
		Says("sq0101.tao", "opinion", "satisfied"),
		books(buyer, fields{
			"acceptance": fields{
				"milestone": 1,
				"day":       "2027-01-06",
				"items":     []fields{{"item": 1, "verdict": "passed"}},
				"asked":     40,
				"satisfied": 38,
				"opinion":   "准时",
			},
		}),
		Fills(buyer, "accepted", "submit", fields{"checked": []fields{{"item": "送餐", "passed": true}}}),
		books(buyer, fields{
			"payment": fields{"milestone": 1, "fen": 100_000_00, "day": "2027-01-06", "voucher": "WTL-1"},
		}),
		Says(buyer, "payment", "paid"),
	)
	s.on(
		story,
		Civil("2027-01-11"),
		books(buyer, fields{"termination": fields{"ground": "refusal", "day": "2027-01-08", "why": "来函停业"}}),
		Fills(buyer, "termination", "submit", fields{}),
		Says(buyer, "termination_notice", "publish"),
		publishes("已履行的部分结算 100,000.00 元"),
		Says(buyer, "termination_filing", "submit"),
		Says(buyer, "final_account", "submit"),
		Says(buyer, "performance", "submit"),
		Says(buyer, "archive", "submit"),
		endsWith(procedure.Revoked, "合同提前解除"),
	)

	story = "purchase under complaint"
	s.invitation(story, "助急服务", Civil("2026-12-28"), later)
	s.on("challenge ended", Civil("2026-12-14"), filesAbout(buyer, "purchase-challenge", fields{
		"by":       nuanyang.name,
		"received": "2026-12-14",
		"about":    "documents",
		"points":   "资格条件排斥区外的供应商。",
	}, map[string]string{"purchase": story}), Says(buyerHead, "answer", "object"))
	s.on(
		"complaint",
		Civil("2026-12-21"),
		filesAbout(regulator, "purchase-complaint", fields{
			"by":       nuanyang.name,
			"received": "2026-12-21",
			"points":   "不服质疑答复。",
		}, map[string]string{"purchase": story, "challenge": "challenge ended"}),
	)
	s.on(
		"complaint",
		KeptOn,
		Says(regulator, "admission", "accept"),
		Says(regulator, "copies", "submit"),
		Says(buyer, "defence", "submit"),
		Says(regulator, "decision", "object"),
	)
	s.on(story, Civil("2026-12-28"), reaches(buyer, "open"))
}

// grantCall goes from the filing of a call to the grant for its only proposal, which is due on the day last. form and
// applicant complete the call and the proposal.
func (s *Script) grantCall(story string, last calendar.Date, form, applicant fields) {
	who := applicant["name"].(string)
	var judges, sheets []fields
	for _, judge := range []string{"示例-岑评", "示例-卞评", "示例-邵评"} {
		judges = append(judges, fields{"name": judge})
		sheets = append(sheets, fields{"expert": judge, "bidder": who, "marks": "52 33", "total": "85"})
	}

	maps.Copy(form, fields{
		"budget":     120_000_00,
		"source":     "社区公益金",
		"ceiling":    60_000_00,
		"expected":   1,
		"needs":      []fields{{"community": "0101", "field": "助残", "text": "坐轮椅的居民出门要人陪"}},
		"conditions": "依法登记。",
		"criteria":   []fields{{"name": "切合需求", "most": 60}, {"name": "方案可行", "most": 40}},
	})

	maps.Copy(applicant, fields{"title": "陪您出门", "price": 50_000_00, "passed": true})
	s.on(story, last.AddDays(-28), Files(buyer, "grant", form),
		Says(buyerHead, "approval", "agree"), Fills(buyer, "notice", "publish", fields{"last": last}))

	s.on(
		story,
		last.AddDays(1),
		Fills(buyer, "screening", "submit", fields{"proposals": []fields{applicant}}),
		Fills(buyer, "review", "submit", fields{"judges": judges, "sheets": sheets}),
		Fills(buyer, "selection", "submit", fields{
			"grants": []fields{{"name": who, "points": "85.00", "fen": 50_000_00}},
		}),
		Says(buyerHead, "decision", "agree"),
	)

	s.on(story, last.AddDays(15), Fills(buyer, "objections", "agree", fields{"answers": "没有收到异议。"}))
	if form["version"] != 5 {
		s.on(story, last.AddDays(15), Says(buyer, "result", "publish"))
	}
	s.on(story, last.AddDays(15), publishes(who))
}

func (s *Script) grants() {
	for _, g := range []struct{ story, title, last string }{
		{story: "grant with a project", title: "助残公益创投", last: "2026-11-22"},
		{story: "grant before screening", title: "为老公益创投", last: "2026-12-21"},
	} {
		s.grantCall(g.story, Civil(g.last), fields{
			"title": g.title,
			"from":  "2027-03-01",
			"until": "2027-11-30",
		}, fields{"name": "示例-邻里互助社"})
	}
	s.on("grant project", Civil("2026-12-07"), openedBy("grant with a project", "grant-project"))
	s.on("grant project", KeptOn, Says(buyer, "agreement", "declined"), endsWith(procedure.Rejected, "放弃资助"))
	s.on("grant with a project", KeptOn, Says(buyer, "summary", "publish"), endsWith(procedure.Completed, "资助 0 个项目"))
}
