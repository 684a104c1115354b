// Package complaints defines the written answer to a complaint against the result of an election.
package complaints

import (
	"cmp"
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/document"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/record"
)

//go:embed answer.txt
var answerTemplate string

const answerRedHead = `# [after=29] 选举结果申诉答复书
{{申诉人}}：
[indent] 您就{{选举}}提出的{{事项}}，本机关于{{收到日期}}收到，登记编号{{办件编号}}。现答复如下：
## [indent] 一、处理决定
[indent] {{处理决定}}
## [indent] 二、事实和理由
[indent] {{事实和理由}}`

// Answer holds the placeholders of the written answer.
type Answer struct {
	To       string    `doc:"申诉人,required" help:"申诉人的姓名"`
	Election string    `doc:"选举" help:"被申诉的选举的名称"`
	What     string    `doc:"事项" help:"申诉或复核申请"`
	Received time.Time `doc:"收到日期" help:"收到书面申诉的日期"`
	Decision string    `doc:"处理决定,required" help:"处理结果，以及向上一级申请复核的期限"`
	Reasons  string    `doc:"事实和理由,required" help:"作出决定时填写的意见"`
	Signed   string    `doc:"答复机关" help:"作出决定的街道办事处或区政府"`
}

// IssuerName returns the body that has decided.
func (a Answer) IssuerName() string { return a.Signed }

// Answers returns the document kind of the written answer to a complaint. Only users who may see the complainant's
// name may read it.
func Answers() document.Kind {
	return document.Define(document.Spec[Answer]{
		Key:         "election.complaint_answer",
		Title:       "申诉答复书",
		Procedures:  []procedure.Kind{elections.Complaint},
		Template:    answerTemplate,
		RedHeadText: answerRedHead,
		Sample: Answer{
			To:       "示例-申诉人",
			Election: "示例社区第 7 届居民委员会换届选举",
			What:     "申诉",
			Received: time.Date(2026, 11, 23, 0, 0, 0, 0, calendar.Zone),
			Decision: "经调查，申诉不成立，维持选举结果。",
			Reasons:  "计票当众进行，有监票人签字的计票单为证。",
			Signed:   "示例街道办事处",
		},
		MayRead: func(_ context.Context, c document.Case) error {
			if slices.Contains(c.Hidden, "by") {
				return procedure.Errorf(procedure.Forbidden, "document.private",
					"答复书含申诉人姓名，仅登记和处理申诉的岗位可查看。")
			}
			return nil
		},
		List: listAnswers,
	})
}

// listAnswers returns the written answer to a complaint once its decision is published, a placeholder before that, and
// nothing for a withdrawn complaint.
func listAnswers(_ context.Context, c document.Case) ([]document.Document[Answer], error) {
	var form struct {
		By, Round, Reason string
		Winners           []string
		Received          calendar.Date
	}
	if err := json.Unmarshal(c.Form, &form); err != nil {
		return nil, fmt.Errorf("the form of %s: %w", c.Number, err)
	}

	a := Answer{To: form.By, What: "申诉", Received: form.Received.Start()}
	if form.Round == "appeal" {
		a.What = "复核申请"
	}

	for _, e := range procedure.Restate(c.Events) {
		var data struct {
			Task, What, Title, Text, Signed string
			From                            time.Time // the time that a notice bears
		}
		if (e.Type != procedure.TaskAnswered && e.Type != procedure.NoticePosted) ||
			json.Unmarshal(e.Data, &data) != nil {
			continue
		}

		decides := func(t record.Task) bool { return t.ID == data.Task && t.Added == "" && t.Owner == nil }
		switch {
		case data.What == elections.NoticeDecided:
			decided, err := procedure.NoticeFacts[elections.ComplaintDecision](e)
			if err != nil {
				return nil, err
			}
			if decided == nil {
				decided = formerDecision(data.Title, data.Text)
			}
			a.Election = decided.Election
			a.Decision = decided.Decision
			a.Signed = data.Signed
			return []document.Document[Answer]{
				{At: cmp.Or(data.From, e.At), Data: func(context.Context) (Answer, error) { return a, nil }},
			}, nil
		case data.What == elections.NoticeAnnulled:
			a.Reasons = blocks.Join(blocks.Text(form.Reason), blocks.NamesRow("当选无效", form.Winners)).String()
		case e.Note != "" && slices.ContainsFunc(c.Tasks, decides):
			a.Reasons = e.Note
		}
	}

	if !c.State.Open() { // it was withdrawn
		return nil, nil
	}
	return []document.Document[Answer]{{WaitsFor: "作出处理决定后"}}, nil
}
