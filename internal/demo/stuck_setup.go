package demo

import (
	"errors"
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/features/polls/ballot"
	"gongzhi/procedure"
)

// makeSlowIncidents causes those that take weeks: a poll that cannot pass, a notice shown too briefly, and a silent expert.
func (s *stuck) makeSlow() error {
	s.note("一、制造卡点。先做要等几周的：")
	lost, err := s.poll("不可能通过的表决")
	if err != nil {
		return err
	}
	short, err := s.poll("公示天数不足")
	if err != nil {
		return err
	}
	s.left = append(s.left, left{short.organiser, short.number})
	silent, err := s.apply("专家不回复", "0201")
	if err != nil {
		return err
	}
	pause := map[string]any{"action": procedure.ActPause, "ground": "review", "opinion": "请专家论证"}
	if err := s.onCase("office.qian", silent, pause); err != nil {
		return err
	}
	s.note("%s 因专家评审暂停计时", silent)
	if err := lost.pass("roll"); err != nil {
		return err
	}
	if err := s.loseVote(lost); err != nil {
		return err
	}
	if err := s.fault("notice", short.number, true); err != nil {
		return err
	}
	s.note("%s 的清册公示少算三日（演示故障）", short.number)
	s.add("clock", short.number, func(t *trouble) error {
		return s.remedy(t, map[string]any{"remedy": "republish", "reason": "公示天数不足，重新公示", "notice": t.Facts["id"], "days": 15})
	})
	s.add("silent", silent, func(t *trouble) error {
		return s.remedy(t, map[string]any{"remedy": "resume", "reason": "专家意见已收到，登记在案"})
	})
	// Over ten working days of silence; where holidays lie between, the weeks of the vote were not enough.
	for range 12 {
		if err := s.sweep(); err != nil {
			return err
		}
		if found, err := s.find(s.troubles[len(s.troubles)-1]); err != nil || found {
			return err
		}
		if err := s.pass(24 * time.Hour); err != nil {
			return err
		}
	}
	return nil // the list will say what is missing
}

// loseVote makes a poll unable to pass: three of eight vote no, on paper, which cannot be changed.
func (s *stuck) loseVote(v *vote) error {
	if err := v.announce(); err != nil {
		return err
	}
	if err := v.pass("notice"); err != nil {
		return err
	}
	if err := v.open(); err != nil {
		return err
	}
	letters, err := v.letters()
	if err != nil {
		return err
	}
	for _, l := range letters[:3] {
		if err := v.onPaper(l, ballot.No); err != nil {
			return fmt.Errorf("表决票 %s：%w", l.No, err)
		}
	}
	s.note("%s 八户中三户投了反对票", v.number)
	s.add("lost", v.number, func(t *trouble) error {
		return s.remedy(t, map[string]any{"remedy": "terminate", "reason": "已不可能通过，方案修改后重新提议"})
	})
	return nil
}

func (s *stuck) makeLate() error {
	late, err := s.apply("超期未办", "0201")
	if err != nil {
		return err
	}
	review, err := s.task("office.qian", "formal-review")
	if err != nil {
		return err
	}
	if review.Due == nil {
		return errors.New("形式审查没有期限")
	}
	s.add("overdue", late, func(t *trouble) error {
		return s.remedy(t, map[string]any{"remedy": "extend", "days": 3, "reason": "系统停机三日"})
	})
	if err := s.jump(review.Due.Add(time.Minute)); err != nil {
		return err
	}
	s.note("%s 的形式审查过了期限", late)
	return nil
}

func (s *stuck) makeRest() error {
	return inTurn(s.makeUndelivered, s.makeMachine, s.makeUnmanned, s.makeChildFailed, s.makeCircling, s.found)
}

// makeUndelivered causes a text message to 示例-吴卫 that the network refuses.
func (s *stuck) makeUndelivered() error {
	number, err := s.apply("提醒未送达", "0201")
	if err != nil {
		return err
	}
	if err := s.fault("delivery", number, true); err != nil {
		return err
	}
	c, err := s.as("wjj.wu")
	if err != nil {
		return err
	}
	var old choice
	if err := c.Get(s.ctx, "/me/notify", &old); err != nil {
		return err
	}
	s.before = &old
	texts := choice{Channels: []string{"sms"}, Phone: "13800000000", From: "21:00", To: "08:00"}
	if err := c.Do(s.ctx, "PUT", "/me/notify", texts, nil); err != nil {
		return fmt.Errorf("短信：%w", err)
	}
	target := map[string]any{"unit": "XW-WJJ", "user": "wjj.wu"}
	if err := s.onCase("tjj.sun", number, map[string]any{"action": procedure.ActCopy, "target": target}); err != nil {
		return err
	}
	s.note("%s 抄送 %s，短信被拒收（演示故障）", number, c.Name)
	s.add("undelivered", number, func(t *trouble) error {
		if err := s.fault("delivery", number, false); err != nil {
			return err
		}
		return s.remedy(t, map[string]any{"remedy": "redeliver", "reason": "号码已更正"})
	})
	return nil
}

// makeTechnicalIncidents causes a case that cannot write its events, one whose code fails, and one ended directly in the engine.
// The first two fail the next morning, when a reminder is due.
func (s *stuck) makeMachine() error {
	writes, err := s.apply("写不进记录", "0201")
	if err != nil {
		return err
	}
	code, err := s.apply("程序出错", "0201")
	if err != nil {
		return err
	}
	ended, err := s.apply("在引擎里被结束", "0201")
	if err != nil {
		return err
	}
	for fault, number := range map[string]string{"record": writes, "code": code} {
		if err := s.fault(fault, number, true); err != nil {
			return err
		}
	}
	if err := s.untilFailing(writes); err != nil {
		return err
	}
	s.note("%s 的提醒写不进记录，%s 的程序在时间快进时出错（演示故障）", writes, code)
	if err := s.fault("engine", ended, true); err != nil {
		return err
	}
	s.note("%s 被人用引擎自己的工具结束（演示故障）", ended)
	s.left = s.left[:len(s.left)-1] // the repair ends the case
	s.add("retrying", writes, func(t *trouble) error {
		if err := s.fault("record", writes, false); err != nil {
			return err
		}
		return s.repair(t, map[string]any{"remedy": "retry", "reason": "磁盘已恢复"})
	})
	s.add("code", code, func(t *trouble) error {
		if err := s.fault("code", code, false); err != nil {
			return err
		}
		return s.repair(t, map[string]any{"remedy": "rewind", "reason": "程序已修复"})
	})
	s.add("disagree", ended, func(t *trouble) error {
		return s.remedy(t, map[string]any{"remedy": "reconcile", "reason": "按记录重建"})
	})
	return nil
}

// advanceUntilFailing advances morning by morning until the case's reminder is due and fails.
func (s *stuck) untilFailing(number string) error {
	for range 12 { // the longest holidays
		now, err := s.now()
		if err != nil {
			return err
		}
		morning := calendar.DateOf(now).Start().Add(9*time.Hour + time.Minute)
		if !morning.After(now) {
			morning = morning.AddDate(0, 0, 1)
		}
		if err := s.jump(morning); err != nil {
			return err
		}
		failing, err := s.failing(number)
		if err != nil || failing {
			return err
		}
	}
	return fmt.Errorf("%s 的提醒没有到期", number)
}

// makeUnmanned disables the account of a post's only holder.
func (s *stuck) makeUnmanned() error {
	number, err := s.apply("岗位空缺", "0201")
	if err != nil {
		return err
	}
	if err := s.answer("office.qian", "formal-review", procedure.Accept, ""); err != nil {
		return err
	}
	if _, err := s.task(gone, "community-hearing"); err != nil {
		return err
	}
	if err := s.account(gone, false); err != nil {
		return err
	}
	s.note("%s 等潮声社区的意见，社区主任的账号停用了", number)
	s.add("unmanned", number, func(t *trouble) error {
		return s.remedy(t, map[string]any{"remedy": "reassign", "reason": "主任离任", "target": map[string]any{"unit": "0201", "user": "sq0201.pei"}})
	})
	return nil
}

// disabledLogin is the account that makeUnmanned disables.
const gone = "sq0201.xie"

func (s *stuck) makeCircling() error {
	number, err := s.apply("反复退回", "0202")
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
	c, err := s.as("czj.zhang")
	if err != nil {
		return err
	}
	for range 3 {
		review, err := s.task("czj.zhang", "joint-review")
		if err != nil {
			return err
		}
		back := map[string]any{"action": procedure.ActAnswer, "answer": procedure.Return, "return_to": "formal-review",
			"mode": procedure.Straight, "opinion": "经费测算不清"}
		if err := c.Act(s.ctx, review.ID, back); err != nil {
			return fmt.Errorf("退回：%w", err)
		}
		if err := s.answer("office.qian", "formal-review", procedure.Accept, ""); err != nil {
			return err
		}
	}
	s.note("%s 被退回三次", number)
	s.left = s.left[:len(s.left)-1] // the repair ends the case
	s.add("circling", number, func(t *trouble) error {
		meeting := map[string]any{"unit": "XW-LXH", "user": "lxh.zhao"}
		if err := s.remedy(t, map[string]any{"remedy": "copy", "reason": "请联席会议协调", "target": meeting}); err != nil {
			return err
		}
		s.note("协调的结果：统计局撤回，修改测算后再申请")
		return s.onCase("tjj.sun", number, map[string]any{"action": procedure.ActWithdraw, "opinion": "按协调意见修改后再申请"})
	})
	return nil
}

// breakProgram stops the workers and breaks one detector, which does not affect the others, and prints the incident list.
func (s *stuck) breakProgram() error {
	s.add("sweeping", "", func(t *trouble) error { return s.fault("detector", "", false) })
	s.add("no_worker", "", func(t *trouble) error { return s.fault("workers", "", false) })
	for _, name := range []string{"detector", "workers"} {
		if err := s.fault(name, "", true); err != nil {
			return err
		}
	}
	if err := s.pass(time.Minute); err != nil { // every open case wants to take notice
		return err
	}
	s.note("一个检测失败，办理程序全部停止（演示故障）：此后由接口程序自己检测")
	if err := s.found(); err != nil {
		return err
	}
	s.note("二、清单（%d 件）：", len(s.troubles))
	s.show()
	return nil
}

type choice struct {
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
