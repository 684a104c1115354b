package papers

import (
	"cmp"
	_ "embed"
	"slices"
	"strconv"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/admissions"
	"gongzhi/internal/document"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

//go:embed reply.txt
var replyText string

// Reply holds the placeholders of the joint meeting's reply to the applicant (批复).
type Reply struct {
	Letter
	Terms
	Verdict     string `doc:"结论,required" help:"同意准入、同意附条件准入或不予准入"`
	IsAdmitted  bool   `doc:"准入" help:"是否准入；不予准入时，工作内容、经费等均为空"`
	Count       int    `doc:"社区数" help:"准入的社区数量"`
	Communities string `doc:"社区" help:"准入的各个社区"`
	LeftOut     string `doc:"未准入的社区" help:"已申请但未获准入的社区，可为空"`
	Total       string `doc:"经费合计" help:"各社区经费合计（元）；无经费时为空"`
	Payment     string `doc:"拨付要求" help:"拨付时间的说明；无经费时为空"`
	Reasons     string `doc:"理由" help:"不予准入的理由"`
	EarlyWork   string `doc:"先行工作" help:"紧急事项不予准入时，先行工作及其经费的处理方式"`
	MayReapply  bool   `doc:"可再申请" help:"不予准入后是否可再次申请"`
}

func (s Source) defineReply() document.Kind {
	return define(s, document.Spec[Reply]{
		Key:         "admission.reply",
		Title:       "准入批复",
		RedHeadText: replyText,
		Sample:      sampleFile().admission(),
	}, listReplies)
}

// listReplies returns the reply to the decision that stands, or says that the case waits for one.
func listReplies(f caseFile) []document.Document[Reply] {
	if f.isUndecided() {
		return []document.Document[Reply]{{WaitsFor: "联席会议审定后"}}
	}
	act := cmp.Or(f.Admission, f.Rejection)
	if act == nil {
		return nil
	}

	d := document.Document[Reply]{ID: strconv.FormatInt(act.Seq, 10), At: act.At, Parties: []string{f.Office}}
	if f.Rejection != nil {
		d.Title = "不予准入的批复"
		d.Data = provide(f.rejection())
		return []document.Document[Reply]{d}
	}
	d.Title = "准入批复"
	d.Data = provide(f.admission())
	return []document.Document[Reply]{markIfEnded(f, d)}
}

// rejection returns the reply that does not admit the work.
func (f caseFile) rejection() Reply {
	act := *f.Rejection
	return Reply{
		Letter:     f.letter(act, ""),
		Terms:      Terms{Decided: formatDayOf(act.At)},
		Verdict:    "不予准入",
		Reasons:    asSentence(act.Opinion),
		EarlyWork:  f.describeEarlyWork(act.At),
		MayReapply: f.MayReapply,
	}
}

// admission returns the reply that admits the work.
func (f caseFile) admission() Reply {
	act, w := *f.Admission, f.Work
	joinNames := func(codes []string) string {
		return strings.Join(slicex.Map(codes, func(code string) string { return f.UnitName(code, act.At) }), "、")
	}
	leftOut := slicex.Filter(f.Applied, func(code string) bool {
		return !slices.Contains(w.Communities, code) && !slices.Contains(w.Communities, f.Units.Successor(code))
	})

	r := Reply{
		Letter:      f.letter(act, f.describeEnd()),
		Terms:       f.terms(),
		Verdict:     "同意准入",
		IsAdmitted:  true,
		Count:       len(w.Communities),
		Communities: joinNames(w.Communities),
		LeftOut:     joinNames(leftOut),
	}
	if r.Conditions != "" {
		r.Verdict = "同意附条件准入"
	}
	isStartReached := !w.IsEmergency && !calendar.DateOf(act.At).Before(w.Start)
	if isStartReached {
		r.Period = describePeriodFromPublication(w, calendar.DateOf(act.At))
	}
	if w.Fen == 0 {
		return r
	}

	r.Total = rules.Yuan(w.Fen * int64(r.Count))
	switch {
	case !w.IsEmergency && !isStartReached:
		r.Payment = "请你单位在工作开始前将经费拨付到社区。"
	case !w.IsEmergency || len(leftOut) == 0:
		r.Payment = "请你单位在本事项公布后及时将经费拨付到社区。"
	default:
		r.Payment = "请你单位在本事项公布后及时将经费拨付到社区；未准入的社区已开展工作的，据实拨付。"
	}
	return r
}

// describePeriodFromPublication returns the period of work that was admitted on or after its first day. Work that a
// correction has moved wholly before the decision keeps its dates, as it does on the list.
func describePeriodFromPublication(w admissions.Work, decided calendar.Date) string {
	switch {
	case w.End.IsZero():
		return "自公布之日起长期开展"
	case !w.End.Before(decided):
		return "自公布之日起至" + formatDay(w.End)
	}
	return describePeriod(w)
}
