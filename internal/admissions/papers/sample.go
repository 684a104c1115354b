package papers

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/admissions"
	"gongzhi/internal/record"
)

// sampleFile returns the case that fills the previews of the templates. It has the acts of all three documents.
func sampleFile() (f caseFile) {
	decided := time.Date(2026, time.November, 20, 10, 0, 0, 0, calendar.Zone)
	start := calendar.DateOf(decided).AddDays(17)

	f.Unit = "bureau"
	f.StartedAt = decided.AddDate(0, 0, -28)
	f.Units = record.Tree{
		"bureau":  {Name: "区统计局"},
		"office":  {Name: "区委社会工作部"},
		"meeting": {Name: "区社区工作准入联席会议"},
		"first":   {Name: "示例社区"},
		"second":  {Name: "东湖社区"},
		"third":   {Name: "西桥社区"},
	}
	f.Record = admissions.Record{
		Refusal:     &admissions.Act{At: decided, Unit: "office", Opinion: "该事项属于部门自身职责，不应由社区承担"},
		Admission:   &admissions.Act{At: decided, Unit: "meeting", Opinion: "不得要求社区入户"},
		Publication: &admissions.Act{At: decided.AddDate(0, 0, 2), Unit: "office"},
		Office:      "office",
		Applied:     []string{"first", "second", "third"},
		Work: admissions.Work{
			Title:       "协助核对公共设施台账",
			Legal:       "本区公共设施普查方案",
			Content:     "协助核对辖区内公共设施的名称和地址",
			Communities: []string{"first", "second"},
			Start:       start,
			End:         start.AddDays(18),
			PersonDays:  6,
			Fen:         960_000,
			Payer:       "区统计局",
			Training:    "开始前组织一次培训，表格由区统计局提供",
			Exit:        "核对完成",
			Contact:     "丁一",
			Forbidden:   []string{"挂牌", "设立机构", "另建台账", "注册系统", "接受考核排名"},
			HasReports:  true,
		},
	}
	return f
}
