package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func date(s string) calendar.Date {
	d, err := calendar.ParseDate(s)
	if err != nil {
		panic(err)
	}
	return d
}

func context() admission.Context {
	pack, err := rules.Load(admission.PackID)
	if err != nil {
		panic(err)
	}
	list, err := rules.LoadList("local.xw.list")
	if err != nil {
		panic(err)
	}

	figures := map[string]int64{}
	for key, f := range pack.Figures {
		figures[key] = f.Value
	}

	return admission.Context{
		Today:       date("2026-09-07"),
		Calendar:    calendar.Official(),
		Figures:     figures,
		Items:       list.Items,
		Communities: []string{"0101", "0102", "0103", "0201", "0202"},
		Earlier: map[string]admission.Earlier{
			"REJECTED": {State: procedure.Rejected},
			"TWICE":    {State: procedure.Rejected, Reapplied: 1},
			"RUNNING":  {State: procedure.Executing},
		},
	}
}

// sample is the application of the worked example.
func sample() admission.Form {
	return admission.Form{
		Title:       "协助 2026 年秋季小微服务网点摸底登记",
		Legal:       "年度统计调查项目",
		Need:        "需要社区带路",
		Content:     "引导调查员入户",
		Term:        admission.Temporary,
		Start:       date("2026-10-26"),
		End:         date("2026-12-20"),
		Communities: []string{"0101", "0102"},
		PersonDays:  12,
		Fen:         960_000,
		Payer:       "申请单位",
		Exit:        "到期退出",
		Contact:     "示例-孙一",
	}
}

func codes(f admission.Form) []string {
	var out []string
	for _, finding := range admission.Check(f, context()) {
		if finding.Level == procedure.Block {
			out = append(out, finding.Code)
		}
	}
	return out
}

func TestANegativeWordInTheContentIsNamedThere(t *testing.T) {
	t.Parallel()
	f := sample()
	f.Content = "只发放传单。扫码率由我局统计"
	found := admission.Check(f, context())
	i := slices.IndexFunc(found, func(f procedure.Finding) bool { return f.Code == "admission.negative_list" })
	if i < 0 || found[i].Field != "content" || found[i].Stops || !strings.Contains(found[i].Message, "中的「扫码率」") {
		t.Errorf("findings: %v", found)
	}

	f.NotNegative = "扫码率由本局统计，不向社区下指标"
	found = admission.Check(f, context())
	if len(codes(f)) > 0 || !slices.ContainsFunc(found, func(f procedure.Finding) bool {
		return f.Code == "admission.negative_mentioned"
	}) {
		t.Errorf("with a reason: %v", found)
	}

	urgent, plain := f, f
	urgent.Urgent = true
	urgent.Declaration = "示政〔2026〕1号"
	plain.Title = rules.Of(rules.Match(context().Items, f.Content), rules.Negative)[0].Item.Title
	for _, f := range []admission.Form{urgent, plain} {
		if !slices.Contains(codes(f), "admission.negative_list") {
			t.Errorf("a reason lets %q pass, urgent %t", f.Title, f.Urgent)
		}
	}
}

// Each row spoils the sample in one way; the sample itself passes.
func TestAdmissionCheck(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name  string
		spoil func(*admission.Form)
		code  string
	}{
		{name: "the sample", spoil: func(*admission.Form) {}, code: ""},
		{name: "exactly 30 working days", spoil: func(f *admission.Form) { f.Start = date("2026-10-23") }, code: ""},
		{
			name:  "29 working days",
			spoil: func(f *admission.Form) { f.Start = date("2026-10-22") },
			code:  "admission.lead",
		},
		{name: "in the past", spoil: func(f *admission.Form) { f.Start = date("2026-09-01") }, code: "form.start_past"},
		{
			name:  "ends before it starts",
			spoil: func(f *admission.Form) { f.End = f.Start },
			code:  "form.end_before_start",
		},
		{name: "far away", spoil: func(f *admission.Form) { f.End = date("2099-01-01") }, code: "form.date_far"},
		{
			name:  "temporary without an end",
			spoil: func(f *admission.Form) { f.End = calendar.Date{} },
			code:  "form.end_missing",
		},
		{
			name:  "long-term",
			spoil: func(f *admission.Form) { f.Term, f.End = admission.LongTerm, calendar.Date{} },
			code:  "",
		},
		{
			name:  "long-term with an end",
			spoil: func(f *admission.Form) { f.Term = admission.LongTerm },
			code:  "form.end_of_long_term",
		},
		{name: "no title", spoil: func(f *admission.Form) { f.Title = " \t" }, code: "form.required"},
		{name: "two lines in the title", spoil: func(f *admission.Form) { f.Title = "一\n二" }, code: "form.one_line"},
		{
			name:  "a long title",
			spoil: func(f *admission.Form) { f.Title = strings.Repeat("长", 81) },
			code:  "form.too_long",
		},
		{name: "no community", spoil: func(f *admission.Form) { f.Communities = nil }, code: "form.communities"},
		{
			name:  "a foreign community",
			spoil: func(f *admission.Form) { f.Communities = []string{"9999"} },
			code:  "form.community_unknown",
		},
		{
			name:  "a community twice",
			spoil: func(f *admission.Form) { f.Communities = []string{"0101", "0101"} },
			code:  "form.community_twice",
		},
		{name: "negative money", spoil: func(f *admission.Form) { f.Fen = -1 }, code: "form.money"},
		{name: "absurd money", spoil: func(f *admission.Form) { f.Fen = 1 << 62 }, code: "form.money"},
		{name: "no work", spoil: func(f *admission.Form) { f.PersonDays = 0 }, code: "form.person_days"},
		{
			name:  "the negative list",
			spoil: func(f *admission.Form) { f.Title = "商户扫码率 95%" },
			code:  "admission.negative_list",
		},
		{
			name:  "urgent without a declaration",
			spoil: func(f *admission.Form) { f.Urgent = true },
			code:  "form.declaration",
		},
		{
			name: "urgent starts today",
			spoil: func(f *admission.Form) {
				f.Urgent = true
				f.Declaration = "应急〔2026〕1号"
				f.Start = date("2026-09-07")
			},
			code: "",
		},
		{name: "renews what runs", spoil: func(f *admission.Form) { f.Renews = "RUNNING" }, code: ""},
		{
			name:  "renews what was rejected",
			spoil: func(f *admission.Form) { f.Renews = "REJECTED" },
			code:  "",
		},
		{
			name:  "renews another's",
			spoil: func(f *admission.Form) { f.Renews = "OTHER" },
			code:  "admission.renews_unknown",
		},
		{
			name:  "applies again with new facts",
			spoil: func(f *admission.Form) { f.Reapplies, f.NewFacts = "REJECTED", "经费已落实" },
			code:  "",
		},
		{
			name:  "applies again without",
			spoil: func(f *admission.Form) { f.Reapplies = "REJECTED" },
			code:  "",
		},
		{
			name:  "applies a third time",
			spoil: func(f *admission.Form) { f.Reapplies, f.NewFacts = "TWICE", "经费已落实" },
			code:  "",
		},
	} {
		f := sample()
		test.spoil(&f)
		got := codes(f)
		if (test.code == "" && len(got) > 0) || (test.code != "" && !slices.Contains(got, test.code)) {
			t.Errorf("%s: blocked by %v, want %q", test.name, got, test.code)
		}
	}
}

func TestAFarDateIsBlamedOnItsOwnField(t *testing.T) {
	t.Parallel()
	for field, start := range map[string]string{"end": "2026-10-26", "start": "2098-01-01"} {
		f := sample()
		f.Start, f.End = date(start), date("2099-12-31")
		found := admission.Check(f, context())
		i := slices.IndexFunc(found, func(f procedure.Finding) bool { return f.Code == "form.date_far" })
		if i < 0 || found[i].Field != field {
			t.Errorf("start %s: %v, want form.date_far on %s", start, found, field)
		}
	}
}
