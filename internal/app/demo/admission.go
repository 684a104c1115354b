package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/sampleform"
)

// player runs a scripted scenario (a "story") through the API as the real users would, and prints a transcript.
type player struct {
	ctx        context.Context
	base       string
	out        io.Writer
	clients    map[string]*apiclient.Client
	number     string // the number of the current case
	mismatches []error
	// beforeJump plays the steps that are due before the clock advances; nil if there are none.
	beforeJump func() error
	store      CaseReader // nil if the server runs in another process
}

// Admission runs the demo of admissions, which are departments' applications to have communities do work for them. It
// calls the server at the URL base, and prints a transcript to out. One application is refused, and one runs from
// filing to expiry. The error lists every date or state that differs from what the law and the calendar say.
func Admission(ctx context.Context, base string, out io.Writer) error {
	p := newPlayer(ctx, base, out)
	err := runSteps(p.expectProhibitedWorkRefused, p.fileAndAcceptAdmission, p.playStreetAndCommunityHearings,
		p.playJointReviewAndDecision, p.publishAdmission, p.playHandover, p.playUntilAdmittedWorkExpires)
	return errors.Join(append(p.mismatches, err)...)
}

func newPlayer(ctx context.Context, base string, out io.Writer) *player {
	return &player{ctx: ctx, base: base, out: out, clients: map[string]*apiclient.Client{}}
}

// advanceTo runs p.beforeJump, then moves the demo's clock forward to moment (2006-01-02 15:04). It fails if that day
// has already passed.
func (p *player) advanceTo(moment string) error {
	to, err := time.ParseInLocation("2006-01-02 15:04", moment, calendar.Zone)
	if err != nil {
		return err
	}

	if p.beforeJump != nil {
		if err := p.beforeJump(); err != nil {
			return err
		}
	}

	now, err := p.now()
	if err != nil {
		return err
	}
	if !now.After(to) {
		return p.setClock(to)
	}
	if calendar.DateOf(now) == calendar.DateOf(to) { // later on the same day: every date still holds
		return nil
	}

	return fmt.Errorf("演示时间已是 %s，早于它的 %s 演不了：请换一个新的数据目录",
		now.Format("2006-01-02 15:04"), moment)
}

func (p *player) setClock(to time.Time) error {
	return p.post("ops.bai", "/clock/jump", map[string]any{"to": to.In(calendar.Zone).Format(time.RFC3339)}, nil)
}

// now returns the demo's virtual time. It fails if the server is not a demo.
func (p *player) now() (time.Time, error) {
	var clock struct {
		Now     time.Time
		Virtual bool
	}
	if err := p.get("ops.bai", "/clock", &clock); err != nil {
		return time.Time{}, err
	}
	if !clock.Virtual {
		return time.Time{}, errors.New("这不是演示（gongzhi up --demo），故障只能在演示里制造")
	}
	return clock.Now.In(calendar.Zone), nil
}

// logf prints a line of the transcript, after the demo's current time, which it asks the server for.
func (p *player) logf(format string, args ...any) {
	if p.out == io.Discard {
		return
	}
	if now, err := p.now(); err == nil {
		fmt.Fprintf(p.out, "%s  ", now.Format("2006-01-02 15:04"))
	}
	fmt.Fprintf(p.out, format+"\n", args...)
}

// expect prints whether got equals want, labelled with what. If they differ, it appends an error to p.mismatches.
func (p *player) expect(what string, got, want any) {
	if got == want {
		fmt.Fprintf(p.out, "                  ✓ %s：%v\n", what, got)
		return
	}
	fmt.Fprintf(p.out, "                  ✗ %s：%v，应为 %v\n", what, got, want)
	p.mismatches = append(p.mismatches, fmt.Errorf("%s是 %v，应为 %v", what, got, want))
}

// getCase fetches the case p.number from the API, as the demo's operator.
func (p *player) getCase() (apiclient.CaseDetail, error) {
	c, err := p.clientFor("ops.bai")
	if err != nil {
		return apiclient.CaseDetail{}, err
	}
	return c.Case(p.ctx, p.number)
}

// getTasksAndWaits is getCase for a caller that needs only the tasks and waits. It reads them from the store if it can,
// since that costs far less than the case's whole page.
func (p *player) getTasksAndWaits() (d apiclient.CaseDetail, err error) {
	if p.store == nil {
		return p.getCase()
	}

	// The waits are read first, so that the tasks include those that follow a closed wait.
	if d.Waits, err = p.store.CaseWaits(p.ctx, p.number); err != nil {
		return d, err
	}
	d.Tasks, err = p.store.CaseTasks(p.ctx, p.number)
	return d, err
}

// waitForEnd waits until the case has ended, and returns it. what describes the awaited event in a timeout error.
func (p *player) waitForEnd(what string) (d apiclient.CaseDetail, err error) {
	err = apiclient.WaitUntil(p.ctx, what, func() (bool, error) {
		d, err = p.getCase()
		return !d.Case.State.Open(), err
	})
	return d, err
}

// expectResult waits until the case has ended, and records a mismatch unless its result is want.
func (p *player) expectResult(what, want string) error {
	d, err := p.waitForEnd("办结")
	if err != nil {
		return err
	}
	p.expect(what, d.Case.Result, want)
	return nil
}

// waitForTask waits until a stage of the current case has an open task for the first post of the account login, and
// returns that task.
func (p *player) waitForTask(login, stage string) (task record.Task, err error) {
	seat := personOf(login).Posts[0]
	err = apiclient.WaitUntil(p.ctx, stage+"的待办", func() (bool, error) {
		d, err := p.getTasksAndWaits()
		var open bool
		task, open = d.OpenTask(stage, seat.Unit, seat.Role)
		return open, err
	})
	return task, err
}

// answer waits for a user's task at a stage, and answers it with an opinion.
func (p *player) answer(login, stage string, answer procedure.Answer, opinion string) error {
	return p.answerWithBody(login, stage, answer, map[string]any{"opinion": opinion})
}

// answerAll has each of the users answer the task at a stage in the same way.
func (p *player) answerAll(stage string, answer procedure.Answer, opinion string, logins ...string) error {
	for _, login := range logins {
		if err := p.answer(login, stage, answer, opinion); err != nil {
			return err
		}
	}
	return nil
}

// answerWithFile uploads a sample PDF under a name, and answers a task with it. The opinion may be empty,
// and the form nil.
func (p *player) answerWithFile(login, stage string, answer procedure.Answer, name, opinion string, form any) error {
	file, err := p.uploadSamplePDF(login, name)
	if err != nil {
		return err
	}
	body := map[string]any{"files": []string{file}, "opinion": opinion}
	if form != nil {
		body["form"] = form
	}
	return p.answerWithBody(login, stage, answer, body)
}

// answerWithBody waits for login's task at a stage, and answers it. It adds the action and answer to body, and sends
// that as the request.
func (p *player) answerWithBody(login, stage string, answer procedure.Answer, body map[string]any) error {
	c, err := p.clientFor(login)
	if err != nil {
		return err
	}

	task, err := p.waitForTask(login, stage)
	if err != nil {
		return err
	}
	body["action"], body["answer"] = procedure.ActAnswer, answer
	if err := c.Act(p.ctx, task.ID, body); err != nil {
		return fmt.Errorf("%s 办理%s：%w", c.Name, task.Title, err)
	}

	label := string(answer)
	for _, o := range task.Options {
		if o.Answer == answer {
			label = o.Label
		}
	}

	p.logf("%s（%s）%s：%s", task.Holder.UnitName, c.Name, task.Title, label)
	return nil
}

// dueDay returns the due day of a stage's open task, or an error if the stage has none.
func (p *player) dueDay(stage string) (string, error) {
	d, err := p.getCase()
	if err != nil {
		return "", err
	}
	if t, open := d.OpenTask(stage, "", ""); open {
		return t.Day, nil
	}
	return "", fmt.Errorf("%s没有待办", stage)
}

// expectDueDay records a mismatch unless a stage's open task is due on day.
func (p *player) expectDueDay(stage, what, day string) error {
	got, err := p.dueDay(stage)
	p.expect(what, got, day)
	return err
}

// CounterExample returns a sample application of 星梧区商务局 for work that the list of prohibited work
// (负面清单) forbids.
func CounterExample() admission.Form {
	f := sampleform.Admission()
	f.Title, f.Content = "商户扫码率 95%", "督促辖区商户扫码，商户扫码率达到 95%"
	f.Communities, f.Contact = []string{"0101"}, "示例-周商"
	return f
}
