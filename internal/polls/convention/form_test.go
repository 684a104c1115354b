package convention

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

func meeting(who Body, eligible, present, yes int64) Meeting {
	return Meeting{Body: who, Eligible: eligible, Present: present, Yes: yes}
}

func TestCheck(t *testing.T) {
	t.Parallel()
	today := calendar.Date{Year: 2026, Month: 9, Day: 29}
	met := func(change func(*Form)) Form {
		f := Form{
			Version: versions.Latest(),
			Title:   "槐荫社区居民公约",
			Why:     "增加充电的约定",
			Text:    "第一条 楼道不堆放杂物。",
			Held:    today,
			Meeting: Meeting{Body: Households, Eligible: 1640, Present: 821, Yes: 411},
		}
		change(&f)
		return f
	}

	for name, test := range map[string]struct {
		stage string
		form  Form
		code  string // of the only finding
	}{
		"when it is filed nobody has met": {
			stage: "",
			form:  met(func(f *Form) { f.Meeting, f.Held = Meeting{}, calendar.Date{} }),
			code:  "",
		},
		"no text": {
			stage: "",
			form:  met(func(f *Form) { f.Text = " " }),
			code:  "form.required",
		},
		"a title of two lines": {
			stage: "",
			form:  met(func(f *Form) { f.Title = "公约\n全文" }),
			code:  "form.one_line",
		},
		"a mistyped year when it is filed": {
			stage: "",
			form:  met(func(f *Form) { f.Studied = calendar.Date{Year: 2016, Month: 9, Day: 1} }),
			code:  "form.date_far",
		},
		"a mistyped year that is already stored": {
			stage: Draft.Name,
			form:  met(func(f *Form) { f.Studied = calendar.Date{Year: 2016, Month: 9, Day: 1} }),
			code:  "",
		},
		"nobody is named to decide": {
			stage: Draft.Name,
			form:  met(func(f *Form) { f.Meeting = Meeting{} }),
			code:  "convention.body",
		},
		"somebody is named to decide": {
			stage: Draft.Name,
			form:  met(func(f *Form) { f.Meeting = Meeting{Body: Residents} }),
			code:  "",
		},
		"no day": {
			stage: Assembly.Name,
			form:  met(func(f *Form) { f.Held, f.Eligible = calendar.Date{}, 0 }),
			code:  "convention.held",
		},
		"a day to come": {
			stage: Assembly.Name,
			form:  met(func(f *Form) { f.Held, f.Eligible = today.AddDays(1), 0 }),
			code:  "convention.held",
		},
		"nobody could have come": {
			stage: Assembly.Name,
			form:  met(func(f *Form) { f.Eligible = 0 }),
			code:  "convention.eligible",
		},
		"more came than could": {
			stage: Assembly.Name,
			form:  met(func(f *Form) { f.Present = 1641 }),
			code:  "convention.present",
		},
		"more agreed than came": {
			stage: Assembly.Name,
			form:  met(func(f *Form) { f.Yes = 822 }),
			code:  "convention.yes",
		},
		"half came": {
			stage: Assembly.Name,
			form:  met(func(f *Form) { f.Present = 820 }),
			code:  "convention.quorum",
		},
		"half and one of those who came": {
			stage: Assembly.Name,
			form:  met(func(*Form) {}),
			code:  "convention.result",
		},
		"less than two thirds of the reps": {
			stage: Assembly.Name,
			form:  met(func(f *Form) { f.Meeting = meeting(Representatives, 60, 39, 39) }),
			code:  "convention.quorum",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var codes []string
			for _, f := range Check(test.form, test.stage, today) {
				codes = append(codes, f.Code)
			}
			if test.code == "" {
				require.Empty(t, codes)
				return
			}
			require.Contains(t, codes, test.code)
		})
	}
}

func TestMeeting(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		Meeting
		valid, adopted bool
	}{
		{meeting(Residents, 1640, 820, 820), false, false}, // half is not more than half
		{meeting(Households, 1640, 821, 410), true, false},
		{meeting(Households, 1640, 821, 411), true, true},
		{meeting(Representatives, 60, 39, 39), false, false},
		{meeting(Representatives, 60, 40, 20), true, false}, // two thirds are enough to meet
		{meeting(Representatives, 60, 40, 21), true, true},
		{Meeting{}, false, false},
	} {
		require.Equal(t, tc.valid, tc.Valid(), tc.Meeting)
		require.Equal(t, tc.adopted, tc.Adopted(), tc.Meeting)
		want := procedure.Fine
		if !tc.adopted {
			want = procedure.Warn
		}
		require.Equal(t, want, outcomeFinding(Form{Meeting: tc.Meeting}).Level, tc.Meeting)
	}
}

// TestAnnounce: each notice is shown to whoever publishes it; one that calls people together again, to whoever
// registers that too few came.
func TestAnnounce(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		stage  string
		answer procedure.Answer
		came   int64
		want   string
	}{
		{Study.Name, procedure.Agree, 0, NoticeOpinions}, {Study.Name, procedure.Object, 0, ""},
		{Draft.Name, procedure.Submit, 0, NoticeMeeting}, {Draft.Name, procedure.Abandon, 0, ""},
		{Assembly.Name, procedure.Submit, 50, NoticeMeeting}, {Assembly.Name, procedure.Submit, 51, ""},
		{Assembly.Name, procedure.Submit, 0, ""},
		{Report.Name, procedure.Submit, 51, ""}, {Publication.Name, procedure.Publish, 51, NoticeAdopted},
	} {
		facts, err := json.Marshal(Facts{
			Title:   "公约",
			Host:    "居民委员会",
			Meeting: Meeting{Body: Residents, Eligible: 100, Present: c.came},
		})
		require.NoError(t, err)
		posted, err := Intake(nil).Announce(facts, c.stage, c.answer, hook.NoticeInputs{})
		require.NoError(t, err)
		var what string
		for _, p := range posted {
			what = p.What
			require.NotEmpty(t, p.Text)
		}
		require.Equal(t, c.want, what, c.stage)
	}
}

func TestOnlyAnAdoptedConventionGoesOnToItsFiling(t *testing.T) {
	t.Parallel()
	require.Empty(t, describeAfterMeeting(Form{Meeting: meeting(Households, 1000, 600, 380)}))
	require.Contains(t, describeAfterMeeting(Form{Meeting: meeting(Households, 1000, 600, 38)}), "本办件结束")
	require.Contains(t, describeAfterMeeting(Form{Meeting: meeting(Households, 1000, 400, 380)}), "再次开会")

	rejected := Form{Version: versions.Latest(), Meeting: meeting(Households, 1000, 600, 38)}
	require.Contains(t, describeAfterMeeting(rejected), "是否继续修订")
	require.NotContains(t, outcomeFinding(rejected).Message, "无法恢复")
}
