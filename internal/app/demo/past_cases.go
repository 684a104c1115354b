package demo

import (
	"errors"
	"fmt"
	"net/http"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/admissions/revision"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/elections/byelection"
	"gongzhi/internal/elections/departure"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/recall"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/rules"
)

// This file has the building blocks of the scripted cases that make up the demo's history, and the scripts of its
// admission cases. An admission is a department's application to have communities do some work for it.

// fileStep returns a step that files a case and makes it the player's current one.
func (p *player) fileStep(login string, kind procedure.Kind, form any) func() error {
	return func() (err error) {
		p.number, err = p.file(login, kind, form)
		if problem, ok := errors.AsType[*apiclient.Problem](err); ok {
			return fmt.Errorf("%s：%w %v", kind, err, problem.Errors)
		}
		return err
	}
}

// advanceStep returns a step that advances the demo's clock to moment, written as "2006-01-02 15:04".
func (p *player) advanceStep(moment string) func() error {
	return func() error { return p.advanceTo(moment) }
}

// sendStep returns a step that sends a request and discards the response.
func (p *player) sendStep(login, method, path string, body map[string]any) func() error {
	return func() error { return p.send(login, method, path, body, nil) }
}

// answerStep returns a step in which each of logins answers its task in a stage of the current case.
func (p *player) answerStep(stage string, answer procedure.Answer, opinion string, logins ...string) func() error {
	return func() error {
		if err := p.answerAll(stage, answer, opinion, logins...); err != nil {
			return fmt.Errorf("%s：%w", p.number, err)
		}
		return nil
	}
}

// awaitChildStep returns a step that waits until any case of kind exists, so that a child case is opened before
// the clock advances.
func (p *player) awaitChildStep(kind procedure.Kind) func() error {
	return func() error {
		return apiclient.WaitUntil(p.ctx, "子办件", func() (bool, error) {
			var opened struct{ Items []struct{} }
			err := p.get("ops.bai", "/cases?kind="+string(kind), &opened)
			return len(opened.Items) > 0, err
		})
	}
}

// fate is the course that a scripted application takes.
type fate int

const (
	smooth     fate = iota
	slow            // the office is a week late
	returned        // it waits to be completed
	completed       // it is returned, and completed a week later
	turnedDown      // by the office
	opposed         // by a community, and then by the joint meeting
	forgotten       // by one department
	unread          // by the office
	orphaned        // its holder's account is disabled
)

// application is an admission of the past, for the first few communities.
type application struct {
	week        int
	by          string
	title, work string
	communities int
	fate        fate
}

func (a *agenda) planAdmissions() {
	const statistics, trade, health = "tjj.sun", "swj.zhou", "wjj.wu"
	for _, currentApplication := range []application{
		{
			week:        0,
			by:          statistics,
			title:       "劳动力抽样调查入户引导",
			work:        "为调查员带路，向住户说明来意",
			communities: 2,
			fate:        smooth,
		},
		{
			week:        1,
			by:          trade,
			title:       "商铺促销横幅悬挂",
			work:        "挨家动员沿街商铺挂横幅",
			communities: 5,
			fate:        turnedDown,
		},
		{week: 3, by: health, title: "夏季灭蚊药具发放", work: "在服务站设点，供居民自取", communities: 1, fate: slow},
		{week: 5, by: trade, title: "夜市摊位每晚清点", work: "每晚清点摊位，拍照留存", communities: 2, fate: opposed},
		{
			week:        8,
			by:          health,
			title:       "老年人免费体检预约",
			work:        "在活动室帮不会用手机的老人预约",
			communities: 1,
			fate:        completed,
		},
		{week: 10, by: statistics, title: "企业月报代填", work: "替辖区企业填写月报", communities: 3, fate: turnedDown},
		{
			week:        12,
			by:          trade,
			title:       "一刻钟便民生活圈需求座谈",
			work:        "请十位居民座谈一次",
			communities: 2,
			fate:        slow,
		},
		{
			week:        16,
			by:          statistics,
			title:       "住户收支记账户换户",
			work:        "介绍调查员认识新抽中的住户",
			communities: 3,
			fate:        slow,
		},
		{week: 16, by: health, title: "急救培训场地借用", work: "借出活动室两个半天", communities: 2, fate: forgotten},
		{
			week:        17,
			by:          trade,
			title:       "旧家电回收点选址",
			work:        "陪同踏勘，提出可以设点的位置",
			communities: 5,
			fate:        completed,
		},
		{week: 18, by: health, title: "托育需求问卷", work: "把问卷转发到居民群", communities: 5, fate: opposed},
		{
			week:        19,
			by:          statistics,
			title:       "人口变动抽样住址核对",
			work:        "核对楼栋图上的门牌",
			communities: 5,
			fate:        smooth,
		},
		{week: 19, by: trade, title: "早餐网点分布核实", work: "指认已经歇业的网点", communities: 2, fate: unread},
		{
			week:        20,
			by:          statistics,
			title:       "时间利用调查预约",
			work:        "替调查员约定上门的时间",
			communities: 3,
			fate:        returned,
		},
		{week: 20, by: health, title: "家庭医生义诊日", work: "腾出场地，张贴海报", communities: 5, fate: smooth},
		{week: 20, by: trade, title: "社区菜场价格牌更换", work: "联系菜场管理方", communities: 1, fate: orphaned},
		{
			week:        20,
			by:          statistics,
			title:       "个体经营户名录复核",
			work:        "辨认名录上找不到的门面",
			communities: 4,
			fate:        unread,
		},
	} {
		a.planAdmission(currentApplication)
	}
}

// planAdmission schedules the steps of an admission case week by week. application.fate decides which steps happen
// and where they stop.
func (a *agenda) planAdmission(application application) {
	player := a.newStory()
	f := sampleform.Admission()
	weeks := application.week
	f.Title = application.title
	f.Content = application.work
	f.Need = "社区熟悉情况，居民信得过"
	f.Exit = "到期自动退出"
	f.Legal = "本年度工作计划（文号示例）"
	f.Training = "提供一页操作说明"
	f.Impact = "居民自愿参加"
	f.Start = week(weeks + 8)
	f.End = week(weeks + 10)
	f.Communities = f.Communities[:application.communities]
	f.Contact = personOf(application.by).Name
	asked, streets := directors[:application.communities],
		[]string{"jd01.jin", "jd02.wei"}[:1+application.communities/4]
	a.planInWeek(weeks, player.fileStep(application.by, admission.Kind, f))

	switch application.fate {
	case unread:
		return
	case orphaned:
		a.planInWeek(weeks, player.transferToLeaver)
		return
	case turnedDown:
		a.planInWeek(weeks,
			player.answerStep("formal-review", procedure.Refuse, "这是部门自己的职责，不应交给社区。", "office.qian"))
		return
	case returned, completed:
		a.planInWeek(weeks, func() error {
			body := map[string]any{"opinion": "请写明依据文件的文号。", "disputed": []string{"legal"}}
			return player.answerWithBody("office.qian", "formal-review", procedure.Supplement, body)
		})
		weeks++
		f.Legal = "本年度工作计划（示例〔2026〕12 号）"
		a.planInWeek(weeks, func() error {
			return player.answerWithBody(application.by, admission.Supplement.Name, procedure.Submit,
				map[string]any{"form": f, "opinion": "已补上文号。"})
		})
	case slow:
		weeks++
	}

	a.planInWeek(weeks, player.answerStep("formal-review", procedure.Accept, "材料齐全，予以受理。", "office.qian"))
	last := player.answerStep("community-hearing", procedure.AgreeIf, "经费先到位，不占周末。", asked[len(asked)-1])
	if application.fate == opposed {
		last = player.answerStep("community-hearing", procedure.Object, "这个月只有三个人在岗，接不下来。",
			asked[len(asked)-1])
	}

	a.planInWeek(weeks, last)
	a.planInWeek(
		weeks+1,
		player.answerStep("street-hearing", procedure.Agree, "", streets...),
		player.answerStep("community-hearing", procedure.Agree, "", asked[:len(asked)-1]...),
		player.answerStep("joint-review", procedure.Agree, "", "zzb.he", "sgb.lv"),
	)

	a.planInWeek(weeks+2, player.answerStep("joint-review", procedure.Agree, "", "mzj.shi", "sfj.kong", "jw.cao"))
	if application.fate == forgotten {
		return
	}
	a.planInWeek(weeks+2, player.answerStep("joint-review", procedure.Agree, "经费已列入部门预算。", "czj.zhang"))

	if application.fate == opposed {
		a.planInWeek(weeks+3,
			player.answerStep("decision", procedure.Object, "社区负担过重，请部门自行安排。", "lxh.zhao"))
		return
	}

	a.planInWeek(weeks+3, player.answerStep("decision", procedure.Agree, "", "lxh.zhao"),
		player.answerStep("publication", procedure.Publish, "", "office.qian"))
	a.planInWeek(weeks+4, player.attachStep(application.by, "funding", procedure.Paid, nil),
		player.answerStep("handover", procedure.Received, "", asked...))
	a.planInWeek(application.week+9, player.answerStep("progress", procedure.Report, "已经做完，没有加码。", asked...))
}

// transferToLeaver creates an account, transfers the formal review to it, and disables it without a handover, so that
// the task is stuck.
func (p *player) transferToLeaver() error {
	const login = "office.gu"
	task, err := p.waitForTask("office.qian", "formal-review")
	if err != nil {
		return err
	}

	return runSteps(
		p.sendStep("admin.shui", http.MethodPost, "/users", map[string]any{
			"id":       login,
			"name":     "示例-顾远",
			"password": Password,
		}),
		p.sendStep("admin.shui", http.MethodPost, "/posts", map[string]any{
			"user": login,
			"unit": "XW-SGB",
			"role": procedure.AdmissionOffice,
			"from": week(0),
		}),
		p.sendStep("office.qian", http.MethodPost, "/tasks/"+task.ID+"/actions", map[string]any{
			"action":  procedure.ActTransfer,
			"opinion": "请顾远办理。",
			"target":  map[string]string{"unit": "XW-SGB", "user": login},
		}),
		p.sendStep("admin.shui", http.MethodPut, "/users/"+login, map[string]any{"disabled": true}),
	)
}

// planRefusals plans three cases in which a community refuses work that was never admitted. The department
// stops the first, objects to the second in vain, and leaves the third unanswered.
func (a *agenda) planRefusals() {
	for i, matter := range []string{"每周上报商户扫码率", "派人到会场凑人数", "替部门值夜班"} {
		p, n := a.newStory(), 6+7*i
		form := refusal.Form{
			Matter:     matter,
			Department: "XW-SWJ",
			Demanded:   week(n).AddDays(-1).String(),
			Reason:     []refusal.Reason{refusal.Ranking, refusal.OffList, refusal.OffList}[i],
		}
		answers := [][]func() error{
			{p.answerStep(refusal.Response.Name, refusal.Stop, "", "swj.zhou")},
			{
				p.answerStep(refusal.Response.Name, refusal.Dispute, "会议与社区工作有关，请社区派员参加。", "swj.zhou"),
				p.answerStep(refusal.Ruling.Name, refusal.Uphold, "该项工作不在清单，也未经准入。", "office.qian"),
			},
			nil,
		}
		filing := p.fileStep(directors[i%len(directors)], refusal.Kind, form)
		a.planInWeek(n, append([]func() error{filing}, answers[i]...)...)
	}
}

// planVotes plans three polls: one whose works are finished, one that is open, and one whose roll is on display.
func (a *agenda) planVotes() {
	for _, m := range []struct {
		week                int
		title, effect, cost string
	}{
		{
			week:   0,
			title:  "雨污分流管网改造",
			effect: "开挖主干道更换管网，工期 30 日。",
			cost:   "预算 45 万元，从住宅专项维修资金列支。",
		},
		{
			week:   14,
			title:  "电动自行车充电棚",
			effect: "在北门空地建 60 个充电位，工期 30 日。",
			cost:   "预算 12 万元，从公共收益列支。",
		},
	} {
		v := sampleVotes(a.newStory())[0]
		v.form = sampleform.OwnersVote(m.title, m.effect)
		v.form.Cost = m.cost
		all := v.choices
		if m.week > 0 {
			v.choices = func(letters []letter) map[string]ballot.Choice { return all(letters[:len(letters)/2]) }
		}
		a.planInWeek(m.week, v.propose, v.publishRoll)
		a.planInWeek(m.week+3, v.freezeRoll, v.submitScheme)
		a.planInWeek(m.week+6, v.castBallots)
		a.planInWeek(m.week+11, v.submitAndConfirmCount)
		a.planInWeek(m.week+13, v.settleAndVerify,
			v.attachStep(v.organiser, consent.Permit.Name, procedure.Submit, nil))
		a.planInWeek(m.week+18, v.answerStep(consent.Works.Name, procedure.Submit, "", v.organiser),
			v.attachStep(v.organiser, consent.Accounts.Name, procedure.Submit, nil))
	}

	v := sampleVotes(a.newStory())[2] // the vote of 槐荫社区's households
	v.form.Title = "单元门禁更新"
	v.form.Question = "是否同意更新单元门禁？"
	v.form.Effect = "更换各单元的门禁，工期 15 日。"
	v.form.Cost = "预算 6 万元，由区财政补助，居民不出钱。"
	a.planInWeek(lastWeek, v.propose, v.publishRoll)
}

// planDepartureAndRecall plans a member's death, which opens a by-election, and a request to recall another member.
func (a *agenda) planDepartureAndRecall() {
	gone := a.newStory()
	a.planInWeek(
		19,
		gone.fileStep("jd01.jin", departure.Kind, departure.Form{
			Community: "0101",
			Name:      "示例-海平",
			Cause:     departure.Death,
			Day:       week(18),
			Proof:     "死亡证明（示例）",
			Serving:   5,
		}),
		gone.answerStep(departure.Verify.Name, procedure.Agree, "", "jd01.jin"),
		gone.answerStep("change", procedure.Publish, "", "jd01.jin"),
		a.awaitChildStep(byelection.Kind),
	)
	a.planInWeek(20, a.newStory().fileStep("jd01.jin", recall.Kind, recall.Form{
		Community: "0101",
		Received:  week(20),
		By:        rules.HouseholdReps,
		Signed:    360,
		All:       huaiyinHouseholds,
		People:    []recall.Person{{Name: "示例-江岸", Office: rules.Member}},
		Reasons:   "分管的账目一年没有公开。",
		Serving:   4,
	}))
}

// planOtherCases plans two residents' conventions, a revision of the task lists, and the start of an election.
func (a *agenda) planOtherCases() {
	for i, n := range []int{16, 20} {
		p := a.newStory()
		a.planInWeek(n, p.fileStep(directors[i], convention.Kind, convention.Form{
			Title:   []string{"槐荫", "石榴巷"}[i] + "社区居民公约",
			Why:     "补上养犬和充电的约定。",
			Text:    "一、遛狗牵绳，随手清理。\n二、电动自行车不进楼道。\n三、晚十点以后不装修。",
			Meeting: convention.Meeting{Body: rules.Representatives},
		}))
		a.planInWeek(n+1, p.answerStep(convention.Study.Name, procedure.Agree, "", "sq0101.jing"))
	}

	p := a.newStory()
	a.planInWeek(20, p.fileStep("office.xu", revision.Kind, sampleform.Revision()),
		p.answerStep(revision.Hearing.Name, procedure.Agree, "", "jd02.wei"))

	r := &communityElection{
		player:    a.newStory(),
		name:      "听雨社区",
		street:    "jd01.jin",
		chair:     "sq0103.qi",
		organiser: "sq0103.cheng",
		mode:      rules.HouseholdReps,
		members:   3,
		form: election.Form{
			Community: "0103",
			Term:      7,
			Day:       mustParseDate("2026-10-25"),
			Chooser:   election.Representatives,
		},
	}
	a.planInWeek(19, func() error { return fileProgrammes(r.player, []*communityElection{r}) })
	a.planInWeek(20, r.answerStep(election.Audit.Name, procedure.Publish, "审计没有发现问题。", r.street),
		r.chooseOrganisers, r.adoptMethod)
}
