package demo

import (
	"errors"
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
)

// makeSlowIncidents causes the incidents that take weeks: a poll that cannot pass, a notice shown too briefly, an
// expert's missing reply.
func (s *incidentStory) makeSlowIncidents() error {
	s.logf("一、制造卡点。先做要等几周的：")
	lost, err := s.proposePoll("不可能通过的表决")
	if err != nil {
		return err
	}

	short, err := s.proposePoll("公示天数不足")
	if err != nil {
		return err
	}
	s.toWithdraw = append(s.toWithdraw, openCase{short.organiser, short.number})
	silent, err := s.fileApplication("专家不回复", "0201")
	if err != nil {
		return err
	}

	pause := map[string]any{"action": procedure.ActPause, "ground": "review", "opinion": "请专家论证"}
	if err := s.actOnCase("office.qian", silent, pause); err != nil {
		return err
	}
	s.logf("%s 因专家评审暂停计时", silent)
	if err := s.loseVote(lost); err != nil {
		return err
	}
	if err := s.setFault("notice", short.number, true); err != nil {
		return err
	}

	s.logf("%s 的清册公示少算三日（演示故障）", short.number)
	s.registerExpectedIncident("clock", short.number, func(t *stagedIncident) error {
		return s.applyRepair(t, map[string]any{
			"remedy": "republish",
			"reason": "公示天数不足，重新公示",
			"notice": t.Facts["id"],
			"days":   15,
		})
	})

	s.registerExpectedIncident("silent", silent, func(t *stagedIncident) error {
		return s.applyRepair(t, map[string]any{"remedy": "resume", "reason": "专家意见已收到，登记在案"})
	})

	// Over ten working days of silence; where holidays lie between, the weeks of the vote were not enough.
	for range 12 {
		if err := s.sweep(); err != nil {
			return err
		}
		if found, err := s.findIncident(s.incidents[len(s.incidents)-1]); err != nil || found {
			return err
		}
		if err := s.advanceClockBy(24 * time.Hour); err != nil {
			return err
		}
	}

	return nil // the list will say what is missing
}

// loseVote causes the incident of a poll that cannot pass: it opens v and casts three of its eight
// ballots as no, on paper.
func (s *incidentStory) loseVote(v *vote) error {
	if err := runSteps(v.freezeRoll, v.submitScheme); err != nil {
		return err
	}
	if err := v.passDeadline("notice"); err != nil {
		return err
	}
	if err := v.waitUntilOpen(); err != nil {
		return err
	}

	letters, err := v.listLetters()
	if err != nil {
		return err
	}
	for _, l := range letters[:3] {
		if err := v.castOnPaper(l, ballot.No); err != nil {
			return fmt.Errorf("表决票 %s：%w", l.No, err)
		}
	}

	s.logf("%s 八户中三户投了反对票", v.number)
	s.registerExpectedIncident("lost", v.number, func(t *stagedIncident) error {
		return s.applyRepair(t, map[string]any{"remedy": "terminate", "reason": "已不可能通过，方案修改后重新提议"})
	})
	return nil
}

func (s *incidentStory) makeOverdueIncident() error {
	late, err := s.fileApplication("超期未办", "0201")
	if err != nil {
		return err
	}

	review, err := s.waitForTask("office.qian", "formal-review")
	if err != nil {
		return err
	}
	if review.Due == nil {
		return errors.New("形式审查没有期限")
	}

	s.registerExpectedIncident("overdue", late, func(t *stagedIncident) error {
		return s.applyRepair(t, map[string]any{"remedy": "extend", "days": 3, "reason": "系统停机三日"})
	})
	if err := s.setClock(review.Due.Add(time.Minute)); err != nil {
		return err
	}

	s.logf("%s 的形式审查过了期限", late)
	return nil
}

// makeImmediateIncidents causes the incidents that need no weeks of waiting, and waits until all are detected.
func (s *incidentStory) makeImmediateIncidents() error {
	return runSteps(s.makeUndelivered, s.makeTechnicalIncidents, s.makeUnmanned, s.makeChildFailed,
		s.makeRepeatedReturns, s.waitUntilAllDetected)
}

// makeUndelivered causes a text message to 示例-吴卫 that the network refuses.
func (s *incidentStory) makeUndelivered() error {
	number, err := s.fileApplication("提醒未送达", "0201")
	if err != nil {
		return err
	}
	if err := s.setFault("delivery", number, true); err != nil {
		return err
	}

	var old notifySettings
	if err := s.get("wjj.wu", "/me/notify", &old); err != nil {
		return err
	}
	s.savedSettings = &old
	texts := notifySettings{Channels: []string{"sms"}, Phone: "13800000000", From: "21:00", To: "08:00"}
	if err := s.send("wjj.wu", "PUT", "/me/notify", texts, nil); err != nil {
		return fmt.Errorf("短信：%w", err)
	}

	target := map[string]any{"unit": "XW-WJJ", "user": "wjj.wu"}
	err = s.actOnCase("tjj.sun", number, map[string]any{"action": procedure.ActCopy, "target": target})
	if err != nil {
		return err
	}

	s.logf("%s 抄送 %s，短信被拒收（演示故障）", number, personOf("wjj.wu").Name)
	s.registerExpectedIncident("undelivered", number, func(t *stagedIncident) error {
		if err := s.setFault("delivery", number, false); err != nil {
			return err
		}
		return s.applyRepair(t, map[string]any{"remedy": "redeliver", "reason": "号码已更正"})
	})
	return nil
}

// makeTechnicalIncidents causes a case that cannot write its events, one whose code fails, and one ended directly in
// the engine. The first two fail the next morning, when a reminder is due.
func (s *incidentStory) makeTechnicalIncidents() error {
	writes, err := s.fileApplication("写不进记录", "0201")
	if err != nil {
		return err
	}

	code, err := s.fileApplication("程序出错", "0201")
	if err != nil {
		return err
	}
	ended, err := s.fileApplication("在引擎里被结束", "0201")
	if err != nil {
		return err
	}

	for fault, number := range map[string]string{"record": writes, "code": code} {
		if err := s.setFault(fault, number, true); err != nil {
			return err
		}
	}

	if err := s.advanceUntilFailing(writes); err != nil {
		return err
	}
	s.logf("%s 的提醒写不进记录，%s 的程序在时间快进时出错（演示故障）", writes, code)
	if err := s.setFault("engine", ended, true); err != nil {
		return err
	}

	s.logf("%s 被人用引擎自己的工具结束（演示故障）", ended)
	s.toWithdraw = s.toWithdraw[:len(s.toWithdraw)-1] // the repair ends the case
	s.registerExpectedIncident("retrying", writes, func(t *stagedIncident) error {
		if err := s.setFault("record", writes, false); err != nil {
			return err
		}
		return s.retryFailingStep(t, map[string]any{"remedy": "retry", "reason": "磁盘已恢复"})
	})

	s.registerExpectedIncident("code", code, func(t *stagedIncident) error {
		if err := s.setFault("code", code, false); err != nil {
			return err
		}
		return s.retryFailingStep(t, map[string]any{"remedy": "rewind", "reason": "程序已修复"})
	})

	s.registerExpectedIncident("disagree", ended, func(t *stagedIncident) error {
		return s.applyRepair(t, map[string]any{"remedy": "reconcile", "reason": "按记录重建"})
	})
	return nil
}

// advanceUntilFailing advances morning by morning until the case's reminder is due and fails.
func (s *incidentStory) advanceUntilFailing(number string) error {
	for range 12 { // the longest holidays
		now, err := s.now()
		if err != nil {
			return err
		}
		morning := calendar.DateOf(now).Start().Add(9*time.Hour + time.Minute)
		if !morning.After(now) {
			morning = morning.AddDate(0, 0, 1)
		}
		if err := s.setClock(morning); err != nil {
			return err
		}
		failing, err := s.isActivityFailing(number)
		if err != nil || failing {
			return err
		}
	}
	return fmt.Errorf("%s 的提醒没有到期", number)
}

// makeUnmanned causes a task that nobody can answer, by disabling the accounts of its holder and of the head who
// would stand in.
func (s *incidentStory) makeUnmanned() error {
	number, err := s.fileApplication("岗位空缺", "0201")
	if err != nil {
		return err
	}
	if err := s.answer("office.qian", "formal-review", procedure.Accept, ""); err != nil {
		return err
	}
	if _, err := s.waitForTask("sq0201.xie", "community-hearing"); err != nil {
		return err
	}
	if err := s.setLeadersEnabled(false); err != nil {
		return err
	}

	s.logf("%s 等潮声社区的意见，社区主任和书记的账号都停用了", number)
	s.registerExpectedIncident("unmanned", number, func(t *stagedIncident) error {
		return s.applyRepair(t, map[string]any{
			"remedy": "reassign",
			"reason": "主任离任",
			"target": map[string]any{"unit": "0201", "user": "sq0201.luo"},
		})
	})
	return nil
}

// setLeadersEnabled switches the accounts that makeUnmanned disables. The head goes first, so that he gets no task.
func (s *incidentStory) setLeadersEnabled(enabled bool) error {
	if err := s.setAccountEnabled("sq0201.pei", enabled); err != nil {
		return err
	}
	return s.setAccountEnabled("sq0201.xie", enabled)
}

// makeRepeatedReturns causes an incident by having an application returned three times to the same stage.
func (s *incidentStory) makeRepeatedReturns() error {
	number, err := s.fileApplication("反复退回", "0202")
	if err != nil {
		return err
	}
	if err := s.answer("office.qian", "formal-review", procedure.Accept, ""); err != nil {
		return err
	}

	for login, stage := range map[string]string{"jd02.wei": "street-hearing", "sq0202.zou": "community-hearing"} {
		if err := s.answer(login, stage, procedure.Agree, ""); err != nil {
			return err
		}
	}

	c, err := s.clientFor("czj.zhang")
	if err != nil {
		return err
	}

	for range 3 {
		review, err := s.waitForTask("czj.zhang", "joint-review")
		if err != nil {
			return err
		}
		back := map[string]any{
			"action":    procedure.ActAnswer,
			"answer":    procedure.Return,
			"return_to": "formal-review",
			"mode":      procedure.Straight,
			"opinion":   "经费测算不清",
		}
		if err := c.Act(s.ctx, review.ID, back); err != nil {
			return fmt.Errorf("退回：%w", err)
		}
		if err := s.answer("office.qian", "formal-review", procedure.Accept, ""); err != nil {
			return err
		}
	}

	s.logf("%s 被退回三次", number)
	s.toWithdraw = s.toWithdraw[:len(s.toWithdraw)-1] // the repair ends the case
	s.registerExpectedIncident("circling", number, func(t *stagedIncident) error {
		meeting := map[string]any{"unit": "XW-LXH", "user": "lxh.zhao"}
		err := s.applyRepair(t, map[string]any{"remedy": "copy", "reason": "请联席会议协调", "target": meeting})
		if err != nil {
			return err
		}
		s.logf("协调的结果：统计局撤回，修改测算后再申请")
		return s.actOnCase("tjj.sun", number, map[string]any{
			"action":  procedure.ActWithdraw,
			"opinion": "按协调意见修改后再申请",
		})
	})

	return nil
}

// breakProgram stops the workers and breaks one detector. It then waits until all incidents are
// detected, and prints them.
func (s *incidentStory) breakProgram() error {
	s.registerExpectedIncident("sweeping", "", func(t *stagedIncident) error {
		return s.setFault("detector", "", false)
	})
	s.registerExpectedIncident("no_worker", "", func(t *stagedIncident) error {
		return s.setFault("workers", "", false)
	})

	for _, name := range []string{"detector", "workers"} {
		if err := s.setFault(name, "", true); err != nil {
			return err
		}
	}

	if err := s.advanceClockBy(time.Minute); err != nil { // this wakes every open case, which then needs a worker
		return err
	}
	s.logf("一个检测失败，办理程序全部停止（演示故障）：此后由接口程序自己检测")
	if err := s.waitUntilAllDetected(); err != nil {
		return err
	}

	s.logf("二、清单（%d 件）：", len(s.incidents))
	s.printIncidents()
	return nil
}

type notifySettings struct {
	Channels []string `json:"channels"`
	Address  string   `json:"address,omitempty"`
	Phone    string   `json:"phone,omitempty"`
	URL      string   `json:"url,omitempty"`
	Form     string   `json:"form,omitempty"`
	Quiet    bool     `json:"quiet"`
	From     string   `json:"from"`
	To       string   `json:"to"`
	Digest   bool     `json:"digest"`
}
