package polls

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/test/sim"
)

var (
	voteCountings = []string{"owner", "household", "resident18"}
	silentModes   = []string{silentAbsent, silentAbstains, silentFollows}
)

func fileConsent(w *sim.World) {
	expectVotes(w.Coverage)
	tryLostScheme(w)
	repeatVoidVote(w)
	// A residents' vote that passes has stages of its own, and few thresholds lead there.
	residentsAgree := slices.DeleteFunc(voteAims(), func(a voteAim) bool {
		return voteRules[a.rule].kind != residentsVote || a.side != justMet
	})
	fileVote(w, nextAim(w, slices.Concat(residentsAgree, voteAims(), residentsAgree)), nil)
}

// fileConsentWith files a vote under the rule that fixed names, in which the given fields are fixed.
func fileConsentWith(w *sim.World, fixed sim.Object) {
	fileVote(w, voteAim{rule: fixed["rule"].(string), threshold: consentHeads, side: justMet}, fixed)
}

// fileVote files a vote that is going to land on an aim. The fields that are not fixed are random.
func fileVote(w *sim.World, aim voteAim, fixed sim.Object) *consentPoll {
	kind := voteRules[aim.rule].kind
	form := sim.Object{
		"animal":          kind,
		"rule":            aim.rule,
		"estate":          "望江花园",
		"title":           fmt.Sprintf("第 %d 期改造", len(w.Cases)+1),
		"question":        "是否同意改造方案？",
		"effect":          "工期 30 日，预算 60 万元。",
		"proposer":        "residents_committee",
		"counting":        "owner",
		"buyer_key":       sim.Pick(w, []string{"exactSet", "anySharedOwner"}),
		"exclude_parking": w.Chance(50),
		"silent":          sim.Pick(w, silentModes),
		"revisable":       w.Chance(50),
		"proxy":           w.Chance(20),
		"extension":       sim.Pick(w, []int{0, 10}),
		"vote_only":       w.Chance(10),
	}
	// consent needs a majority, and with one everybody takes part
	if isQuorum(aim.threshold) && form["silent"] == silentFollows {
		form["silent"] = silentAbsent
	}

	role := sim.Pick(w, []procedure.Role{procedure.CommunityDirector, procedure.OwnersCommittee})
	if kind == residentsVote {
		role = procedure.CommunityDirector
		form["counting"], form["affects_all"] = sim.Pick(w, voteCountings), w.Chance(50)
	}
	if kind == ownersVote && w.Chance(25) {
		form["platform"], form["extension"] = "市业主决策平台", 0
	}
	if w.Tape != nil { // slips need the optional fields too
		form["hidden"] = true
		form["proposal"] = "屋面多处漏水。"
		form["cost"] = "从公共收益列支 60 万元。"
	}

	maps.Copy(form, fixed)
	if form["counting"] == "owner" && form["platform"] == nil && w.Chance(50) {
		form["areas"] = "exact"
	}
	by := w.Actor(sim.Pick(w, w.Communities).Code, role)
	if kind == ownersVote && w.Chance(50) {
		proposeByPetition(w, by, form)
	}

	c, r := w.File(by, "consent", form)
	r.Must()
	p := w.Memory[votePollKey+c.Number].(*consentPoll)
	p.aim = aim
	return p
}

// proposeByPetition has exactly a fifth of the owners, by heads and by area, propose the vote
// (业主大会和业主委员会指导规则). One head or 0.01 m² less must be refused.
func proposeByPetition(w *sim.World, by *sim.Actor, form sim.Object) {
	heads, area := int64(w.Between(2, 40)), int64(w.Between(200_00, 4000_00))
	form["proposer"] = "owners_petition"
	form["petition_heads"], form["petition_all_heads"] = heads, 5*heads
	form["petition_area"], form["petition_all_area"] = squareMetres(area), squareMetres(5*area)
	for _, less := range []sim.Object{{"petition_heads": heads - 1}, {"petition_area": squareMetres(area - 1)}} {
		short := maps.Clone(form)
		maps.Copy(short, less)
		if _, r := w.File(by, "consent", short); r.OK() {
			w.Fatalf("consent.petition", "", "a petition of less than a fifth is accepted: %v", short)
		}
	}
	w.Coverage.Reach(votePetition)
}

// lostVote is the last vote of a world that did not pass.
type lostVote struct {
	*sim.Case
	counted time.Time
}

// tryLostScheme has the scheme of a lost vote checked again within the advised interval, sometimes on its last day.
// It must be accepted, with a warning only if the voters have rejected it.
func tryLostScheme(w *sim.World) {
	lost, ok := w.Memory[lostVoteKey].(lostVote)
	if !ok {
		return
	}

	delete(w.Memory, lostVoteKey)
	unit, lastDay := lost.Case.Case.Unit, calendar.DateOf(lost.counted).AddDays(coolOffDays)
	if w.Successor(unit) != unit || !w.Today().Before(lastDay) {
		return
	}

	if w.Chance(30) && !lastDay.After(sim.LastFilingDay) {
		w.Advance(lastDay.Start().Add(17 * time.Hour))
	}
	w.Coverage.Reach(voteCoolOff)
	var check hook.Check
	by := w.Actor(unit, lost.Case.Case.InitiatorRole)
	by.Post("/procedures/consent/check", sim.Object{"form": lost.Form()}).Into(&check)

	isWarned := slices.ContainsFunc(check.Findings, func(f procedure.Finding) bool {
		return f.Code == "consent.cool_off" && strings.Contains(f.Message, lost.Number)
	})
	outcome := w.Memory[votePollKey+lost.Number].(*consentPoll).recount().outcome()
	if !check.OK || isWarned != (outcome == voteRejected) {
		w.Fatalf("consent.cool-off", lost.Number, "the vote of %s ended as %s, and on %s its scheme has the findings %+v",
			lost.counted, outcome, w.Today(), check.Findings)
	}
}
