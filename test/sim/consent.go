package sim

import (
	"fmt"
	"maps"
	"slices"
	"strconv"

	"gongzhi/internal/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/rules"
)

// consentModel drives 改造事项表决.
func consentModel() Model {
	return Model{Name: "consent", Kinds: []procedure.Kind{"consent"}, Weight: 2, File: fileConsent, Drive: driveConsent}
}

func fileConsent(w *World) { fileConsentWith(w, nil) }

// fileConsentWith files a random vote, in which the given fields are fixed.
func fileConsentWith(w *World, fixed Object) {
	form := Object{"estate": "望江花园", "title": fmt.Sprintf("第 %d 期改造", len(w.Cases)+1), "question": "是否同意改造方案？", "effect": "工期 30 日，预算 60 万元。",
		"proposer": "residents_committee", "counting": "owner", "revisable": w.Chance(50), "extension": Pick(w, []int{0, 0, 10})}
	role := Pick(w, []procedure.Role{procedure.CommunityDirector, procedure.OwnersCommittee})
	switch form["rule"] = Pick(w, []string{"cc278.special", "cc278.ordinary", "cc278.ordinary", "seed75.of_all", "seed75.of_all", "seed75.of_all", "lift.jinan2019", "lift.jinan2019"}); form["rule"] {
	case "seed75.of_all":
		form["animal"], form["counting"], form["affects_all"], role = "RESIDENT_POLL", "household", w.Chance(50), procedure.CommunityDirector
	case "lift.jinan2019":
		form["animal"] = "UNIT_LIFT"
	default:
		if form["animal"] = "OWNER_278"; w.Chance(50) {
			form["platform"], form["extension"] = "市业主决策平台", 0
		}
	}
	maps.Copy(form, fixed)
	if form["counting"] == "owner" && form["platform"] == nil && w.Chance(50) {
		form["areas"] = "thresholds"
	}
	_, r := w.File(w.Actor(Pick(w, w.Communities).Code, role), "consent", form)
	r.Must()
}

// consentPoll is what the simulator knows of a vote: the homes with their areas, and the ballots that were accepted.
type consentPoll struct {
	*Case
	form struct {
		Rule, Platform, Areas string
		Counting              rules.Counting
	}
	areas      map[string]int64 // by the code of a home
	choices    map[string]string
	letters    []consentLetter
	objections []string // without an answer
	popular    bool     // nearly all are in favour, so that the case reaches the stages after the vote
}

type consentLetter struct {
	Code  string
	Units []string
}

func driveConsent(c *Case) Driver {
	p := &consentPoll{Case: c, choices: map[string]string{}, popular: c.W.Chance(70)}
	c.Decode(c.Filing.Form, &p.form)
	return Driver{Judges: func(stage string) bool { return stage == "witness" }, Step: p.vote, Answer: p.answer, Check: p.check,
		Reviews: map[string]string{"advice": "", "conditions": ""}}
}

func (p *consentPoll) organiser() *Actor {
	return p.W.Actor(p.Case.Case.Unit, p.Case.Case.InitiatorRole)
}

func (p *consentPoll) post(path string, body Object) *Response {
	return p.organiser().Post("/polls/"+p.Number+path, body)
}

func (p *consentPoll) poll() ballot.Poll {
	var board struct{ Poll ballot.Poll }
	p.W.Auditor.Get("/polls/" + p.Number).Into(&board)
	return board.Poll
}

func (p *consentPoll) answer(t *Turn) {
	w := p.W
	switch t.Task.Stage {
	case "advice":
		if w.Chance(10) {
			t.Answer = procedure.Object
		}
	case "roll":
		if p.areas == nil {
			p.importRoll()
		}
	case "roll-objections", "settle":
		if w.Upset(30) {
			var o struct{ ID string }
			about := map[string]string{"roll-objections": "roll", "settle": "result"}[t.Task.Stage]
			if r := p.post("/objections", Object{"about": about, "who": w.PersonName(), "text": "面积有误。"}); r.OK() {
				r.Into(&o)
				p.objections = append(p.objections, o.ID)
			}
		}
		for ; len(p.objections) > 0 && !w.Upset(50); p.objections = p.objections[1:] {
			p.post("/objections/"+p.objections[0]+"/answer", Object{"answer": "经核对无误。", "upheld": false}).Must()
		}
		if t.Task.Stage == "settle" && t.Task.Round == 1 && w.Chance(25) {
			t.Answer = "recount"
		}
		t.Done = func(r *Response) {
			if r.OK() && t.Answer == procedure.Submit && len(p.objections) > 0 {
				p.Failf("consent.objection", "%s is passed over an objection without an answer", t.Task.Title)
			}
		}
	case "witness":
		if t.Task.Round == 1 && w.Chance(15) && t.allows("recount") {
			t.Answer = "recount"
		}
	case "certify":
		p.certify()
	case "appraisal":
		if t.Answer = Pick(w, t.Offers).Answer; w.Chance(35) {
			t.Answer = procedure.Dissatisfied
		}
	case "meeting", "conditions", "permit": // they come late, when most worlds are calm
		if w.Chance(35) || t.Task.Stage != "permit" && w.Chance(50) {
			t.Answer = Pick(w, t.Offers).Answer
		}
	case "works":
		if !w.Upset(40) {
			t.Answer = procedure.Submit
		}
	}
}

func (p *consentPoll) importRoll() {
	w := p.W
	p.areas = map[string]int64{}
	var lines []ballot.Line
	for n := range 4 * w.Between(2, 4) {
		room := strconv.Itoa(101 + n)
		line := ballot.Line{Code: "1-1-" + room, Building: "1", Stair: "1", Floor: "1", Room: room, Owners: []ballot.Owner{{Name: w.PersonName()}}}
		if p.form.Counting == rules.ByOwner {
			line.Buyer, line.Delivered, line.Use, line.Area, line.AreaSource = "K"+room, true, rules.Residential, Pick(w, []int64{6000, 9000, 14000}), "register"
		}
		p.areas[line.Code], lines = line.Area, append(lines, line)
	}
	file, err := ballot.RollFile(lines, p.form.Counting)
	if err != nil {
		w.Fatalf("sim.request", p.Number, "%v", err)
	}
	p.organiser().Upload("/polls/"+p.Number+"/roll", map[string]string{"accept": "true", "why": "首次导入"}, File{"file", "清册.csv", file}).Must()
}

// anyChoice is mostly yes, so that votes end on both sides of their thresholds; empty: the voter stays away.
func (p *consentPoll) anyChoice() string {
	if p.W.Chance(70) || p.popular && p.W.Chance(90) {
		return "yes"
	}
	return Pick(p.W, []string{"no", "abstain", ""})
}

// vote has people vote once the window is open. Some change their mind.
func (p *consentPoll) vote() {
	w := p.W
	if p.Waiting(procedure.VotingClock) == nil {
		return
	}
	first := p.letters == nil
	if first {
		var page struct{ Items []consentLetter }
		p.post("/letters", Object{"limit": 200}).Into(&page)
		p.letters = page.Items
	}
	for _, l := range p.letters {
		if choice := p.anyChoice(); choice != "" && (first || w.Upset(5)) && w.Stranger("voter").Post("/vote/cast", Object{"code": l.Code, "choice": choice}).OK() {
			p.choices[l.Units[0]] = choice
		}
	}
}

// certify has two people enter the result of an official platform.
func (p *consentPoll) certify() {
	w := p.W
	first := p.poll().Imported == nil
	if first {
		for n := range len(p.areas) {
			p.choices["1-1-"+strconv.Itoa(101+n)] = p.anyChoice()
		}
	}
	totals := Object{"counting": p.form.Counting, "all": p.weight(), "yes": p.weight("yes"), "no": p.weight("no"), "abstain": p.weight("abstain"), "signed": rules.Weight{}}
	enter := func(by *Client) {
		by.Post("/polls/"+p.Number+"/certified", Object{"platform": p.form.Platform, "document": "认证 1 号", "file": by.Attach(), "totals": totals})
	}
	if first && w.schemes(40) {
		p.certifyAlone(enter)
	}
	enter(p.organiser().Client)
	enter(w.Appoint(p.Case.Case.Unit, p.Case.Case.InitiatorRole).Client)
}

// weight adds up the homes that have made one of some choices; without any, all homes.
func (p *consentPoll) weight(choices ...string) (sum rules.Weight) {
	for home, area := range p.areas {
		if len(choices) == 0 || slices.Contains(choices, p.choices[home]) {
			sum.Heads, sum.Area = sum.Heads+1, sum.Area+area
		}
	}
	return sum
}

// passed applies the thresholds: 民法典 art. 278, and those that the other two rules name.
func (p *consentPoll) passed() bool {
	all, voted, yes := p.weight(), p.weight("yes", "no", "abstain"), p.weight("yes")
	atLeast := func(part, whole rules.Weight, num, den int64) bool {
		return part.Heads*den >= whole.Heads*num && part.Area*den >= whole.Area*num
	}
	switch p.form.Rule {
	case "cc278.special":
		return atLeast(voted, all, 2, 3) && atLeast(yes, voted, 3, 4)
	case "cc278.ordinary":
		return atLeast(voted, all, 2, 3) && 2*yes.Heads > voted.Heads && 2*yes.Area > voted.Area
	case "lift.jinan2019":
		return atLeast(yes, all, 2, 3)
	}
	return atLeast(yes, all, 3, 4)
}

// check: a project begins only after a witnessed vote that has passed, the final result is that of the ballots, and a case that has ended takes
// no ballot.
func (p *consentPoll) check() {
	if last := lastStageAnswers(p.Case); p.At("permit") && (!p.passed() || last["witness"] != procedure.Agree || last["settle"] != procedure.Submit) {
		p.Failf("consent.unapproved", "the project begins after the ballots %v and the answers %v", p.choices, last)
	}
	if p.Open() {
		return
	}
	var public struct {
		Result struct {
			Totals struct{ Yes, No rules.Weight }
		}
	}
	if r := p.W.Stranger("neighbour").Get("/public/polls/" + p.Number); r.OK() {
		r.Into(&public)
	}
	switch poll, told := p.poll(), public.Result.Totals; {
	case p.form.Areas == "thresholds" && told.Yes.Area+told.No.Area > 0:
		p.Failf("consent.areas", "the areas were to be withheld, and the public reads %+v", told)
	case poll.State == ballot.Final && (poll.Result.Verdict.Outcome == rules.Passed) != p.passed():
		p.Failf("consent.result", "%s after the ballots %v of %v", poll.Result.Verdict.Outcome, p.choices, p.areas)
	case poll.State != ballot.Final && poll.State != ballot.Void:
		p.Failf("consent.open", "the case has ended, and its poll is %s", poll.State)
	}
}
