package demo

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/sampleform"
)

// This file has the steps of the admission demo, in which a department applies to have communities do some work for it.
// Each step calls the API as a demo user, and compares the result with what is expected.

var directors = []string{"sq0101.tao", "sq0102.jiang", "sq0103.qi", "sq0201.xie", "sq0202.zou"}

// expectProhibitedWorkRefused tries to file an admission of work on the prohibited list, and checks that it is refused.
func (p *player) expectProhibitedWorkRefused() error {
	if err := p.advanceTo("2026-09-07 09:05"); err != nil {
		return err
	}

	_, err := p.file("swj.zhou", admission.Kind, CounterExample())
	var problem *apiclient.Problem
	if !errors.As(err, &problem) {
		return fmt.Errorf("负面清单没有拦住「商户扫码率 95%%」：%w", err)
	}

	p.logf("区商务局（%s）申请「商户扫码率 95%%」：被拦下", personOf("swj.zhou").Name)
	p.expect("负面清单拦截", problem.HasCode("admission.negative_list"), true)
	for _, e := range problem.Errors {
		if e.Code == "admission.negative_list" {
			fmt.Fprintf(p.out, "                    %s\n", e.Message)
			p.expect("指明负面清单的事项", strings.Contains(e.Message, "关注数 指标、重复报表」"), true)
		}
	}

	return nil
}

func (p *player) fileAndAcceptAdmission() (err error) {
	if p.number, err = p.file("tjj.sun", admission.Kind, sampleform.Admission()); err != nil {
		return fmt.Errorf("申请：%w", err)
	}
	p.logf("区统计局（%s）申请「%s」，编号 %s", personOf("tjj.sun").Name, sampleform.Admission().Title, p.number)
	if err := p.expectDueDay("formal-review", "形式审查期限", "2026-09-10"); err != nil {
		return err
	}
	return p.answer("office.qian", "formal-review", procedure.Accept, "")
}

func (p *player) playStreetAndCommunityHearings() error {
	d, err := p.getCase()
	if err != nil {
		return err
	}

	for _, k := range d.Deadlines {
		if k.Clock == admission.DecisionClock {
			p.expect("审批时限（自受理起 15 个工作日）", k.Deadline.Day.String(), "2026-09-28")
		}
	}

	return runSteps(
		p.advanceStep("2026-09-08 10:00"),
		p.answerStep("street-hearing", procedure.Agree, "", "jd01.jin", "jd02.wei"),
		p.advanceStep("2026-09-10 10:00"),
		p.answerStep("community-hearing", procedure.Agree, "", directors[:4]...),
		p.answerStep("community-hearing", procedure.AgreeIf, "经费先到位", directors[4]))
}

func (p *player) playJointReviewAndDecision() error {
	decided := sampleform.Admission()
	decided.Reports = admission.MonthlyReports

	return runSteps(
		p.advanceStep("2026-09-18 10:00"),
		p.answerStep("joint-review", procedure.Agree, "", "zzb.he", "sgb.lv", "mzj.shi", "czj.zhang",
			"sfj.kong", "jw.cao"),
		p.advanceStep("2026-09-28 15:00"),
		func() error {
			return p.answerWithBody("lxh.zhao", "decision", procedure.AgreeIf, map[string]any{
				"opinion": "经费先到位，再下达",
				"form":    decided,
			})
		},
		p.expectDueDayStep("publication", "公布期限", "2026-10-10"),
	)
}

func (p *player) publishAdmission() error {
	if err := p.advanceTo("2026-10-08 09:30"); err != nil {
		return err
	}

	before, err := p.getCurrentList()
	if err != nil {
		return err
	}
	if err := p.answer("office.qian", "publication", procedure.Publish, ""); err != nil {
		return err
	}

	v, err := p.getCurrentList()
	if err != nil {
		return err
	}
	p.expect("清单版本", v.Version, nextListVersion(before))
	p.expect("公布日期", v.Published.Format("2006-01-02"), "2026-10-08")
	p.expect("清单项数", len(v.Items), len(before.Items)+1)
	return nil
}

// nextListVersion returns the number of the task list version after v, such as 2026.3 after 2026.2. v must be of 2026.
func nextListVersion(v record.ListVersion) string {
	n, _ := strconv.Atoi(strings.TrimPrefix(v.Version, "2026.")) // another year: the comparison fails
	return fmt.Sprint("2026.", n+1)
}

func (p *player) getCurrentList() (record.ListVersion, error) {
	var v record.ListVersion
	err := p.get("office.qian", "/lists/"+District+"/versions/current", &v)
	v.Published = v.Published.In(calendar.Zone)
	return v, err
}

// playHandover plays the funding and the handover; one community refuses until its money has arrived.
func (p *player) playHandover() error {
	pay := func() error {
		return p.answerWithFile("tjj.sun", "funding", procedure.Paid, "拨付凭证.pdf", "", nil)
	}
	return runSteps(
		p.advanceStep("2026-10-12 10:00"),
		pay,
		p.advanceStep("2026-10-13 10:00"),
		p.answerStep("handover", procedure.Missing, "", "sq0202.zou"),
		p.expectStateStep("费未到时的状态", procedure.Running),
		p.answerStep("handover", procedure.Received, "", directors[:4]...),
		p.advanceStep("2026-10-14 10:00"),
		pay,
		p.answerStep("handover", procedure.Received, "", "sq0202.zou"),
		p.expectStateStep("经费全部到位后的状态", procedure.Executing))
}

// expectStateStep returns a step that checks that the current case is in the state want. what labels the
// check in the output.
func (p *player) expectStateStep(what string, want procedure.CaseState) func() error {
	return func() error {
		d, err := p.getCase()
		p.expect(what, d.Case.State, want)
		return err
	}
}

func (p *player) playUntilAdmittedWorkExpires() error {
	for _, month := range []string{"2026-11-20 10:00", "2026-12-18 10:00"} {
		if err := p.advanceTo(month); err != nil {
			return err
		}
		err := p.answerAll("progress", procedure.Report, "本期 6 人·天，支出正常，无加码", directors...)
		if err != nil {
			return err
		}
	}

	before, err := p.getCurrentList()
	if err != nil {
		return err
	}
	if err := p.advanceTo("2026-12-21 00:01"); err != nil {
		return err
	}

	d, err := p.waitForEnd("到期退出")
	if err != nil {
		return err
	}
	p.logf("%s", d.Sentence.Text)
	p.expect("结束状态", d.Case.State, procedure.Completed)
	p.expect("结果", d.Case.Result, "到期自动退出")
	if d.Case.ClosedAt != nil {
		p.expect("退出时间", d.Case.ClosedAt.In(calendar.Zone).Format("2006-01-02"), "2026-12-21")
	}

	v, err := p.getCurrentList()
	if err != nil {
		return err
	}
	p.expect("退出后的清单版本", v.Version, nextListVersion(before))
	p.expect("退出后的清单项数", len(v.Items), len(before.Items)-1)
	return p.expectEventLogIntact()
}

func (p *player) expectEventLogIntact() error {
	var v struct {
		OK     bool  `json:"ok"`
		Events int64 `json:"events"`
	}
	if err := p.get("audit.dou", "/cases/"+p.number+"/verify", &v); err != nil {
		return err
	}
	p.expect("记录链完整", v.OK, true)
	fmt.Fprintf(p.out, "                    共 %d 条记录\n", v.Events)
	return nil
}
