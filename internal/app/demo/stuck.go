package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/polls/demorolls"
	"gongzhi/internal/sampleform"
)

// incidentStory plays an operator's morning: it causes each kind of incident, finds it, repairs it and
// sees it resolved.
type incidentStory struct {
	*player
	tag           string // distinguishes this run's cases from earlier ones
	incidents     []*stagedIncident
	toWithdraw    []openCase // the cases that are still open after all repairs
	savedSettings *notifySettings
}

// openCase is a case that its applicant withdraws at the end.
type openCase struct{ login, number string }

// Stuck causes one incident of each kind on the demo server at the URL base, prints the list to out, and repairs
// each through the API. It advances the demo's clock by weeks. It returns an error for every kind that is not
// detected or not repaired.
func Stuck(ctx context.Context, base string, out io.Writer) (err error) {
	s := &incidentStory{player: newPlayer(ctx, base, out)}
	now, err := s.now()
	if err != nil {
		return err
	}
	s.tag = now.Format("0102-150405")
	defer func() { err = errors.Join(append(s.mismatches, err, s.removeFaults())...) }()
	return runSteps(s.makeSlowIncidents, s.makeOverdueIncident, s.makeImmediateIncidents, s.breakProgram, s.repairAll,
		s.expectNoneListed, s.expectEventLogsIntact, s.withdrawOpenCases)
}

func (s *incidentStory) advanceClockBy(d time.Duration) error {
	now, err := s.now()
	if err != nil {
		return err
	}
	return s.setClock(now.Add(d))
}

// fileApplication files an admission case with what in its title, and returns its number. It sets s.number and
// adds to s.toWithdraw.
func (s *incidentStory) fileApplication(what, community string) (string, error) {
	now, err := s.now()
	if err != nil {
		return "", err
	}
	f := sampleform.AdmissionOn(calendar.DateOf(now), "卡点演示 "+s.tag+"："+what, community)
	number, err := s.file("tjj.sun", admission.Kind, f)
	if err != nil {
		return "", fmt.Errorf("%s：%w", what, err)
	}
	s.number = number
	s.toWithdraw = append(s.toWithdraw, openCase{"tjj.sun", number})
	return number, nil
}

// proposePoll files a poll of eight households with what in its title, and plays it until its roll is on display.
func (s *incidentStory) proposePoll(what string) (*vote, error) {
	v := &vote{
		player:    s.player,
		name:      what,
		organiser: "sq0101.tao",
		secretary: "sq0101.jing",
		witness:   "sq0101.zhong",
		roll:      demorolls.HuaiyinHouseholds()[:8],
		form:      sampleform.HouseholdsVote("卡点演示 "+s.tag+"："+what, "逐层更换楼道灯，由区财政补助。"),
	}
	v.form.Hidden = new(false) // only where running results are open does the list say that a vote can no longer pass
	if err := v.propose(); err != nil {
		return nil, err
	}
	return v, v.publishRoll()
}

func (s *incidentStory) actOnCase(login, number string, action map[string]any) error {
	c, err := s.clientFor(login)
	if err != nil {
		return err
	}
	if err := c.ActOnCase(s.ctx, number, action); err != nil {
		return fmt.Errorf("%s %v：%w", number, action["action"], err)
	}
	return nil
}

// setFault switches an injected demo fault on or off, for one case or, without a number, for the program.
func (s *incidentStory) setFault(name, number string, on bool) error {
	body := map[string]any{"on": on}
	if number != "" {
		body["case"] = number
	}
	if err := s.send("ops.bai", http.MethodPut, "/demo/faults/"+name, body, nil); err != nil {
		return fmt.Errorf("演示故障 %s：%w", name, err)
	}
	return nil
}

func (s *incidentStory) setAccountEnabled(login string, enabled bool) error {
	return s.send("admin.shui", http.MethodPut, "/users/"+login, map[string]any{"disabled": !enabled}, nil)
}

// isActivityFailing waits until a pending activity of the case is past its third attempt (true), or
// none is pending (false).
func (s *incidentStory) isActivityFailing(number string) (failing bool, err error) {
	tries := 0
	err = apiclient.WaitUntil(s.ctx, number+" 的重试", func() (bool, error) {
		var in struct{ Pending []struct{ Attempt int32 } }
		err := s.get("ops.bai", "/cases/"+number+"/inside", &in)
		tries++
		failing = len(in.Pending) > 0 && in.Pending[0].Attempt > 3
		return failing || (len(in.Pending) == 0 && tries > 30), err
	})
	return failing, err
}
