package demo

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/demorolls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/verify"
)

// vote is a poll that the demo plays.
type vote struct {
	*player
	number       string
	name         string
	organiser    string // a login, as are the next three
	committee    string // the residents' committee's login; empty if the committee itself proposes the poll
	secretary    string
	witness      string
	form         consent.Form
	roll         []ballot.Line
	choices      func(all []letter) map[string]ballot.Choice // returns the choices by letter.No; the others do not vote
	paperBallots int                                         // how many are cast offline, the last one at the door
	receipt      ballot.Receipt                              // of the last online ballot
	outcome      rules.Outcome
	why          string // the deciding fraction, which the verdict must show
}

// letter is what a voter gets by post.
type letter struct {
	No    string
	Names []string
	Units []string
	Code  string
}

// Consent plays three polls side by side. In the housing estate 听雨花园 one passes and one fails by one vote. In the
// community 槐荫 a poll passes with exactly three quarters (1,230 of 1,640 households), and continues to the residents'
// appraisal. It returns an error for every unexpected result.
func Consent(ctx context.Context, base string, out io.Writer) error {
	p := newPlayer(ctx, base, out)
	votes := sampleVotes(p)
	for _, act := range []func(*vote) error{(*vote).propose, (*vote).publishRoll, (*vote).submitScheme} {
		if err := forEachVote(votes, act); err != nil {
			return errors.Join(append(p.mismatches, err)...)
		}
	}

	// The households' roll has the shortest display, and must be frozen before their vote is due to open.
	byEndOfDisplay := slices.Concat(votes[len(votes)-1:], votes[:len(votes)-1])
	if err := forEachVote(byEndOfDisplay, (*vote).freezeRoll); err != nil {
		return errors.Join(append(p.mismatches, err)...)
	}

	for _, act := range []struct {
		clock string
		then  func(*vote) error
	}{
		{"notice", func(v *vote) error { return runSteps(v.castBallots, v.checkReceipt) }},
		{"voting", (*vote).submitAndConfirmCount},
		{"opinions", (*vote).settleAndVerify},
	} {
		err := forEachVote(votes, func(v *vote) error {
			if err := v.passDeadline(act.clock); err != nil {
				return err
			}
			return act.then(v)
		})
		if err != nil {
			return errors.Join(append(p.mismatches, err)...)
		}
	}

	err := votes[len(votes)-1].carryOut()
	return errors.Join(append(p.mismatches, err)...)
}

// OpenVote plays 槐荫社区's poll of households, with its running result visible, until voting opens.
// It returns the case number and all voting codes.
func OpenVote(ctx context.Context, base string, out io.Writer) (number string, codes []string, err error) {
	p := newPlayer(ctx, base, out)
	votes := sampleVotes(p)
	v := votes[len(votes)-1]
	v.form.Hidden = new(false)
	err = runSteps(v.propose, v.publishRoll, v.submitScheme, v.freezeRoll,
		func() error { return v.passDeadline("notice") }, v.waitUntilOpen)
	if err != nil {
		return v.number, nil, fmt.Errorf("%s：%w", v.name, err)
	}
	letters, err := v.listLetters()
	return v.number, slicex.Map(letters, func(l letter) string { return l.Code }), err
}

func forEachVote(votes []*vote, act func(*vote) error) error {
	for _, v := range votes {
		if err := act(v); err != nil {
			return fmt.Errorf("%s：%w", v.name, err)
		}
	}
	return nil
}

func sampleVotes(p *player) []*vote {
	facade := sampleform.OwnersVote("外墙与屋面改造", "更换外墙保温和屋面防水，工期 120 日。")
	facade.Cost = "预算 60 万元，从住宅专项维修资金列支。"
	garage := sampleform.OwnersVote("地下车库照明改造", "更换车库照明为感应灯，工期 20 日。")
	garage.Cost = "预算 8 万元，从住宅专项维修资金列支。"
	garage.Hidden = new(false)           // the one vote whose running result the organiser reads
	garage.Proposer = consent.ByPetition // 18 of 87 owners are a little more than a fifth, in heads and in area
	garage.PetitionHeads = 18
	garage.PetitionAllHeads = 87
	garage.PetitionArea = "1760.00"
	garage.PetitionAllArea = "8000.00"
	lights := sampleform.HouseholdsVote("楼道照明更新", "逐层更换楼道灯，工期 30 日。")
	lights.Cost = "预算 24 万元，由区财政补助，居民不出钱。"
	lights.AffectsAll = true

	return []*vote{
		{
			player:       p,
			name:         "听雨花园·外墙与屋面",
			organiser:    "ywh0103.wan",
			committee:    "sq0103.qi",
			secretary:    "sq0103.fu",
			witness:      "sq0103.mei",
			form:         facade,
			roll:         demorolls.TingyuRoll(),
			choices:      chooseFor59Voters(44),
			paperBallots: 4,
			outcome:      rules.Passed,
			why:          "（45/59）",
		},
		{
			player:    p,
			name:      "听雨花园·车库照明",
			organiser: "ywh0103.wan",
			committee: "sq0103.qi",
			secretary: "sq0103.fu",
			witness:   "sq0103.mei",
			form:      garage,
			roll:      demorolls.TingyuRoll(),
			choices:   chooseFor59Voters(43),
			outcome:   rules.Rejected,
			why:       "（44/59）",
		},
		{
			player:    p,
			name:      "槐荫社区·楼道照明",
			organiser: "sq0101.tao",
			secretary: "sq0101.jing",
			witness:   "sq0101.zhong",
			form:      lights,
			roll:      demorolls.HuaiyinHouseholds(),
			choices: func(all []letter) map[string]ballot.Choice {
				return slicex.Index(all[:1230], func(l letter) (string, ballot.Choice) { return l.No, ballot.Yes })
			},
			outcome: rules.Passed,
			why:     "（1,230/1,640）",
		},
	}
}

// chooseFor59Voters returns a vote.choices function. The developer votes for; of 58 single-home owners, yes vote for
// and the rest against.
func chooseFor59Voters(yes int) func([]letter) map[string]ballot.Choice {
	return func(all []letter) map[string]ballot.Choice {
		out := map[string]ballot.Choice{}
		single := 0
		for _, l := range all {
			switch {
			case len(l.Units) == 10: // the developer's
				out[l.No] = ballot.Yes
			case len(l.Units) == 1 && single < 58:
				out[l.No] = ballot.No
				single++
				if single <= yes {
					out[l.No] = ballot.Yes
				}
			}
		}
		return out
	}
}

// answer makes the poll the player's current case, and answers a user's task in it.
func (v *vote) answer(login, stage string, a procedure.Answer, opinion string) error {
	v.player.number = v.number
	return v.player.answer(login, stage, a, opinion)
}

// propose files the poll, and answers its tasks up to the import of the roll.
func (v *vote) propose() (err error) {
	if v.number, err = v.file(v.organiser, consent.Kind, v.form); err != nil {
		return err
	}

	v.logf("%s 发起表决「%s」，编号 %s", personOf(v.organiser).Name, v.form.Title, v.number)
	if v.committee != "" {
		if err := v.answer(v.committee, "committee-opinion", procedure.Agree, ""); err != nil {
			return err
		}
	}

	if err := v.answer(v.secretary, "advice", procedure.Agree, ""); err != nil {
		return err
	}
	if v.form.LegalKind != consent.Resident {
		return nil
	}

	return v.answerAndAttach(v.organiser, "deliberation", procedure.Submit, "", "协商记录.pdf")
}

func (v *vote) answerAndAttach(login, stage string, a procedure.Answer, opinion, file string) error {
	v.player.number = v.number
	return v.answerWithFile(login, stage, a, file, opinion, nil)
}

// answerInPublic has the organiser answer a task with an opinion and a sample file, both marked as public.
func (v *vote) answerInPublic(stage string, a procedure.Answer, opinion, name string) error {
	v.player.number = v.number
	file, err := v.uploadSamplePDF(v.organiser, name)
	if err != nil {
		return err
	}
	return v.answerWithBody(v.organiser, stage, a, map[string]any{
		"files":   []string{file},
		"opinion": opinion,
	})
}

// publishRoll imports the roll and publishes it.
func (v *vote) publishRoll() error {
	c, err := v.clientFor(v.organiser)
	if err != nil {
		return err
	}

	file, err := ballot.RollFile(v.roll, v.form.Counting)
	if err != nil {
		return err
	}
	var roll ballot.RollVersion

	err = c.Upload(v.ctx, "/polls/"+v.number+"/roll", "清册.csv", file,
		map[string]string{"accept": "true", "why": "首次导入"}, &roll)
	if err != nil {
		return fmt.Errorf("导入清册：%w", err)
	}

	v.logf("导入清册：%d 行，%d 张表决票，核对码 %s…", roll.Lines, roll.Voters, roll.Fingerprint[:16])
	return v.answer(v.organiser, "roll", procedure.Publish, "")
}

// submitScheme submits the scheme, whose notice is then displayed beside the roll.
func (v *vote) submitScheme() error {
	return v.answerInPublic("scheme", procedure.Submit, "", "改造方案.pdf")
}

// freezeRoll lets the roll's display end, and closes the objections to it.
func (v *vote) freezeRoll() error {
	if err := v.passDeadline("roll"); err != nil {
		return err
	}
	return v.answer(v.organiser, "roll-objections", procedure.Submit, "")
}

// passDeadline advances the demo past the deadline of one of the case's clocks, and waits until that clock has stopped.
func (v *vote) passDeadline(clock string) error {
	v.player.number = v.number
	var due time.Time
	err := apiclient.WaitUntil(v.ctx, "期限 "+clock, func() (bool, error) {
		d, err := v.getCase()
		for _, k := range d.Deadlines {
			if k.Clock == clock {
				due = k.Deadline.Due
			}
		}
		return !due.IsZero(), err
	})
	if err != nil {
		return err
	}
	if err := v.advanceIfBefore(due.Add(time.Minute)); err != nil {
		return err
	}

	return apiclient.WaitUntil(v.ctx, clock+"届满", func() (bool, error) {
		d, err := v.getCase()
		for _, k := range d.Deadlines {
			if k.Clock == clock && k.State == "stopped" {
				return true, err
			}
		}
		return false, err
	})
}

// advanceIfBefore sets the demo's clock to a time, unless it is already later.
func (v *vote) advanceIfBefore(to time.Time) error {
	now, err := v.now()
	if err != nil || now.After(to) {
		return err
	}
	return v.setClock(to)
}

// submitAndConfirmCount has the organiser submit the count, and the witness confirm it.
func (v *vote) submitAndConfirmCount() error {
	if err := v.answer(v.organiser, "count", procedure.Submit, ""); err != nil {
		return err
	}
	return v.answer(v.witness, "witness", procedure.Agree, "")
}

// settleAndVerify ends the poll, prints and checks its verdict, and recounts it from the public export.
func (v *vote) settleAndVerify() error {
	if err := v.answer(v.organiser, "settle", procedure.Submit, ""); err != nil {
		return err
	}

	var b struct{ Poll ballot.Poll }
	if err := v.get(v.organiser, "/polls/"+v.number, &b); err != nil {
		return err
	}
	if b.Poll.Result == nil {
		return errors.New("没有结果")
	}

	verdict := b.Poll.Result.Verdict
	v.logf("%s：%s", v.name, verdict.Outcome.Label())
	decided := false
	for _, t := range verdict.Tests {
		mark := "✗"
		if t.Met {
			mark = "✓"
		}
		fmt.Fprintf(v.out, "                    %s %s：%s\n", mark, t.Title, t.Shown)
		decided = decided || strings.Contains(t.Shown, v.why)
	}

	v.expect(v.name+"的结果", verdict.Outcome, v.outcome)
	v.expect("决定性的分数"+v.why, decided, true)
	if err := v.recount(verdict); err != nil {
		return err
	}

	return v.expectStateAfterVote()
}

// recount verifies the poll's public export with package verify, and records a mismatch if its outcome
// differs from verdict.
func (v *vote) recount(verdict rules.Verdict) error {
	content, err := apiclient.New(v.base).Download(v.ctx, "/public/polls/"+v.number+"/export")
	if err != nil {
		return err
	}

	report, err := verify.Verify(bytes.NewReader(content))
	if err != nil {
		return err
	}
	for _, check := range report.Checks {
		if check.State == verify.Failed {
			return fmt.Errorf("公开数据核验：%s", check.Title)
		}
	}

	v.expect(fmt.Sprintf("独立程序从公开数据重新计票（%d 项核验）", len(report.Checks)), report.Outcome,
		string(verdict.Outcome))
	return nil
}

// expectStateAfterVote waits until the case is in the state that the poll's expected outcome leads to.
func (v *vote) expectStateAfterVote() error {
	v.player.number = v.number
	want := procedure.Executing
	switch {
	case v.outcome != rules.Passed:
		want = procedure.Rejected
	case v.form.AffectsAll:
		want = procedure.Running // the meeting of residents comes before
	}
	return v.waitForState(want)
}

// waitForState waits until the player's current case is in the state want, and prints its status sentence.
func (v *vote) waitForState(want procedure.CaseState) error {
	var d apiclient.CaseDetail
	err := apiclient.WaitUntil(v.ctx, "办件的去向", func() (bool, error) {
		var err error
		d, err = v.getCase()
		return d.Case.State == want, err
	})
	if err != nil {
		return err
	}
	v.expect("办件状态", string(d.Case.State), string(want))
	fmt.Fprintf(v.out, "                    %s\n", d.Sentence.Text)
	return nil
}
