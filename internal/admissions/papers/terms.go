package papers

import (
	"fmt"
	"strings"

	"gongzhi/internal/admissions"
	"gongzhi/rules"
)

// Terms holds the placeholders that describe admitted work, to the applicant and to the communities alike.
type Terms struct {
	Decided    string `doc:"审定日期" help:"联席会议作出决定的日期（非录入日期）"`
	Conditions string `doc:"准入条件" help:"联席会议确定的条件；未附条件时为空"`
	Content    string `doc:"工作内容" help:"社区工作内容"`
	Legal      string `doc:"依据" help:"申请写明的法律或政策依据"`
	Period     string `doc:"工作时间" help:"起止日期；当天完成的仅有一个日期，长期事项无结束日期"`
	Exit       string `doc:"退出条件" help:"申请写明的退出条件"`
	PersonDays int64  `doc:"工作量" help:"每个社区的工作量（人·天）"`
	Sum        string `doc:"经费" help:"每个社区的经费（元）；无经费时为空"`
	Span       string `doc:"计算期间" help:"长期事项的工作量和经费所对应的期间；临时事项为空"`
	Payer      string `doc:"经费承担" help:"经费承担方；无经费时为空"`
	Training   string `doc:"培训与物资" help:"申请单位提供的培训和物资，可为空"`
	Systems    string `doc:"台账与系统" help:"需使用的台账和系统，可为空"`
	Allowed    string `doc:"准许的要求" help:"挂牌、考核排名等要求中已获准入的部分，可为空"`
	Forbidden  string `doc:"不准的要求" help:"挂牌、考核排名等要求中未获准入的部分，可为空"`
	Reports    string `doc:"进展报送" help:"社区报送进展的要求"`
	Emergency  string `doc:"紧急事项" help:"本事项按紧急事项办理的说明；通常为空"`
}

// terms returns the placeholders of work that is admitted.
func (f caseFile) terms() Terms {
	w := f.Work
	t := Terms{
		Decided:    formatDayOf(f.Admission.At),
		Conditions: asSentence(f.Admission.Opinion),
		Content:    asSentence(w.Content),
		Legal:      asSentence(w.Legal),
		Period:     describePeriod(w),
		Exit:       asSentence(w.Exit),
		PersonDays: w.PersonDays,
		Span:       describeSpan(w),
		Training:   asSentence(w.Training),
		Systems:    asSentence(w.Systems),
		Allowed:    strings.Join(w.Allowed, "、"),
		Forbidden:  strings.Join(w.Forbidden, "、"),
		Reports:    describeReports(w),
		Emergency:  describeEmergency(w),
	}
	if w.Fen > 0 {
		t.Sum = rules.Yuan(w.Fen)
		t.Payer = asSentence(w.Payer)
	}
	return t
}

func describePeriod(w admissions.Work) string {
	switch {
	case w.End.IsZero():
		return "自" + formatDay(w.Start) + "起长期开展"
	case w.End == w.Start:
		return formatDay(w.Start) + "当天"
	}
	return formatDay(w.Start) + "至" + formatDay(w.End)
}

// describeSpan says for which period the workload and the money of long-term work are.
func describeSpan(w admissions.Work) string {
	switch {
	case !w.End.IsZero():
		return ""
	case w.Fen == 0:
		return "上述工作量为整个执行期的合计，不按年计算。"
	}
	return "上述工作量和经费为整个执行期的合计，不按年计算，经费一次拨付。"
}

func describeReports(w admissions.Work) string {
	switch {
	case !w.HasReports:
		return "社区无须报送进展。"
	case w.ReportMonths == 0:
		return "社区报送一次工作完成情况。"
	case w.ReportMonths == 1:
		return "社区每月报送一次进展。"
	}
	return fmt.Sprintf("社区每%d个月报送一次进展。", w.ReportMonths)
}

func describeEmergency(w admissions.Work) string {
	switch {
	case !w.IsEmergency:
		return ""
	case strings.TrimSpace(w.Declaration) != "":
		return "本事项依据" + w.Declaration + "按紧急事项先行开展，现补办准入手续。"
	case w.OrderedBy != "":
		return "本事项依据" + w.OrderedBy + formatDay(w.OrderedOn) + "的通知按紧急事项先行开展，现补办准入手续。"
	}
	return "本事项按紧急事项先行开展，现补办准入手续。"
}
