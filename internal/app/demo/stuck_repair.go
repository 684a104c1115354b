package demo

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/procedure"
)

// repairAll repairs the incidents, newest first so that the workers run again early, and sweeps until all are resolved.
func (s *incidentStory) repairAll() error {
	s.logf("三、处置：")
	for _, t := range slices.Backward(s.incidents) {
		s.logf("【%s】%s", t.KindTitle, t.number)
		if err := t.repair(t); err != nil {
			return fmt.Errorf("处置【%s】%s：%w", t.KindTitle, t.number, err)
		}
		if t.kind == "no_worker" {
			if err := s.waitForWorkers(); err != nil {
				return err
			}
		}
	}

	s.logf("机器的原因要安静半分钟到一分钟才算消除：演示时间走两分钟")
	waited := false
	return s.sweepUntil(90*time.Second, func() (string, error) {
		var left []string
		quiet := true
		for _, t := range s.incidents {
			if err := s.reloadIncident(t); err != nil {
				return "", err
			}
			if t.State == "resolved" {
				continue
			}
			left = append(left, fmt.Sprintf("【%s】%s %s", t.KindTitle, t.number, t.Sentence.Text))
			quiet = quiet && t.Missing != nil
		}

		// The SMS must have been sent; the absence of a failure is not enough.
		if sent, err := s.isUndeliveredSMSNowSent(); err != nil || !sent {
			return "短信还没有发出", err
		}
		if len(left) > 0 && quiet && !waited {
			waited = true
			return strings.Join(left, "；"), s.advanceClockBy(2 * time.Minute)
		}

		return strings.Join(left, "；"), nil
	})
}

func (s *incidentStory) isUndeliveredSMSNowSent() (bool, error) {
	t := s.incidents[slices.IndexFunc(s.incidents, func(t *stagedIncident) bool { return t.kind == "undelivered" })]
	type delivery struct{ Channel, State string }
	var page struct{ Items []delivery }
	err := s.get("ops.bai", "/cases/"+t.number+"/deliveries?limit=200", &page)
	return slices.Contains(page.Items, delivery{"sms", "sent"}), err
}

func (s *incidentStory) waitForWorkers() error {
	t := s.incidents[slices.IndexFunc(s.incidents, func(t *stagedIncident) bool { return t.kind == "no_worker" })]
	return s.sweepUntil(60*time.Second, func() (string, error) {
		err := s.reloadIncident(t)
		if t.State == "resolved" || t.Missing != nil {
			return "", err
		}
		return t.Sentence.Text, err
	})
}

// applyRepair has the operator apply a repair to t's case, and a supervisor (督查) confirm it if needed. order is the
// request body, and is modified.
func (s *incidentStory) applyRepair(t *stagedIncident, order map[string]any) error {
	var r struct {
		Results []struct {
			Case, Text string
			Done       bool
		}
		Pending, Text string
	}

	order["cases"] = []string{t.number}
	for tries := 0; ; tries++ { // a sweep may have changed it meanwhile
		if err := s.reloadIncident(t); err != nil {
			return err
		}
		order["version"] = t.Version
		err := s.post("ops.bai", "/incidents/"+t.ID+"/remedies", order, &r)
		if err == nil {
			break
		}
		if !apiclient.IsRefusal(err, "incident.stale") || tries >= 5 {
			return err
		}
	}

	if r.Pending != "" {
		fmt.Fprintf(s.out, "                  %s 提出，%s 复核同意\n",
			personOf("ops.bai").Name, personOf("dc.hua").Name)
		err := s.post("dc.hua", "/remedies/"+r.Pending+"/confirm", map[string]any{"reason": "情况属实"}, &r)
		if err != nil {
			return err
		}
	}

	for _, one := range r.Results {
		fmt.Fprintf(s.out, "                  %s %s\n", one.Case, one.Text)
		if !one.Done {
			return &apiclient.Problem{Status: http.StatusConflict, Detail: one.Text}
		}
		s.expect("办成", one.Done, true)
	}

	fmt.Fprintf(s.out, "                  %s\n", r.Text)
	return nil
}

// retryFailingStep applies a repair that repeats a failing step whose fault has been removed. The engine also retries
// by itself and may be first: a refusal is then accepted, provided that nothing of the case is failing.
func (s *incidentStory) retryFailingStep(t *stagedIncident, order map[string]any) error {
	refusal := s.applyRepair(t, order)
	var problem *apiclient.Problem
	if !errors.As(refusal, &problem) || problem.Status != http.StatusConflict {
		return refusal
	}

	type step struct{ Attempt int32 }
	var in struct {
		Attempt int32
		Pending []step
	}
	if err := s.get("ops.bai", "/cases/"+t.number+"/inside", &in); err != nil {
		return err
	}
	if in.Attempt > 0 || slices.ContainsFunc(in.Pending, func(a step) bool { return a.Attempt > 1 }) {
		return refusal
	}

	s.logf("%s 在处置以前已经由引擎重试成功", t.number)
	return nil
}

// expectNoneListed prints the remaining incidents, and records a mismatch if any is the story's. Unstaged "silent"
// ones do not count.
func (s *incidentStory) expectNoneListed() error {
	for _, t := range s.incidents {
		fmt.Fprintf(s.out, "  【%s】%s\n", t.KindTitle, t.How)
	}
	all, err := s.listIncidents(url.Values{})
	if err != nil {
		return err
	}

	mine := 0
	for _, t := range s.incidents {
		q := url.Values{"kind": {t.kind}}
		if t.number != "" {
			q = url.Values{"case": {t.number}}
		}
		list, err := s.listIncidents(q)
		if err != nil {
			return err
		}
		if t.kind != "silent" { // weeks have passed, and nobody in the story does the next step of this case
			list = slices.DeleteFunc(list, func(i incident) bool { return i.Kind == "silent" })
		}
		for _, i := range list {
			fmt.Fprintf(s.out, "  ✗ 仍在清单上：【%s】%s\n", i.KindTitle, i.Sentence.Text)
		}
		mine += len(list)
	}

	s.logf("四、清单上还有的：")
	s.expect("这次制造的", mine, 0)
	fmt.Fprintf(s.out, "                    与这次无关的 %d 件\n", len(all)-mine)
	for _, i := range all[:min(len(all), 10)] {
		fmt.Fprintf(s.out, "                    【%s】%s\n", i.KindTitle, i.Sentence.Text)
	}

	return nil
}

func (s *incidentStory) expectEventLogsIntact() error {
	broken, whole := 0, 0
	for _, t := range s.incidents {
		if t.number == "" {
			continue
		}
		var v struct{ OK bool }
		if err := s.get("audit.dou", "/cases/"+t.number+"/verify", &v); err != nil {
			return err
		}
		broken++
		if v.OK {
			whole++
		}
	}

	s.expect("记录链完整的办件", whole, broken)
	return nil
}

// withdrawOpenCases withdraws the story's remaining cases, so that they do not become overdue.
func (s *incidentStory) withdrawOpenCases() error {
	for _, l := range s.toWithdraw {
		err := s.actOnCase(l.login, l.number, map[string]any{"action": procedure.ActWithdraw, "opinion": "演示完毕"})
		if err != nil {
			return err
		}
	}
	s.logf("演示用的 %d 件办件已撤回", len(s.toWithdraw))
	return nil
}

// removeFaults switches off all faults and restores the changed accounts, even if s.ctx is cancelled. s.ctx is
// unusable afterwards.
func (s *incidentStory) removeFaults() error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(s.ctx), 30*time.Second)
	defer cancel()
	s.ctx = ctx
	c, err := s.clientFor("ops.bai")
	if err != nil {
		return err
	}

	var on []struct{ Fault, Case string }
	errs := []error{c.Get(ctx, "/demo/faults", &on), s.setLeadersEnabled(true)}
	for _, f := range on {
		errs = append(errs, s.setFault(f.Fault, f.Case, false))
	}

	if s.savedSettings != nil {
		errs = append(errs, s.send("wjj.wu", http.MethodPut, "/me/notify", s.savedSettings, nil))
	}
	return errors.Join(errs...)
}
