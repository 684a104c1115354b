package contracts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/internal/procedure"
	"gongzhi/internal/spreadsheet"
)

func TestReadSchedule(t *testing.T) {
	t.Parallel()
	s, err := ReadSchedule(t.Context(), "节点.csv", []byte("节点,完成日期,服务内容,标准,金额（元）,预付\n"+
		"签约,2026-12-10,预付款,,\"90,000.5\",是\n上半年,2027年5月31日,上门照护,每月 400 人次,400000,\n,,助浴,,56000.10,\n下半年,2027-11-30,上门照护,,456000,否\n"+
		"下半年,2027-12-30,助洁,,1,\n下半年,,助洁,,十万,\n下半年,,助洁,,-5,\n下半年,,助洁,,0,\n合计,,,,1002000.6,\n"), nil)
	require.NoError(t, err)
	require.Len(t, s.Milestones, 3)
	require.Equal(t, Milestone{
		Name:    "签约",
		Due:     day(t, "2026-12-10"),
		Advance: true,
		Items:   []Item{{Name: "预付款", Fen: 90_000_50}},
	}, s.Milestones[0])
	require.Equal(t, Milestone{
		Name:  "上半年",
		Due:   day(t, "2027-05-31"),
		Items: []Item{{Name: "上门照护", Standard: "每月 400 人次", Fen: 400_000_00}, {Name: "助浴", Fen: 56_000_10}},
	}, s.Milestones[1])
	require.Equal(t, int64(1_002_000_60), s.Sum)
	require.Len(t, s.Bad, 4, "%v", s.Bad)

	empty, err := Template()
	require.NoError(t, err)
	_, err = ReadSchedule(t.Context(), "模板.xlsx", empty, nil)
	require.NotNil(t, procedure.AsError(err), "an empty template has no milestones")
	_, err = ReadSchedule(t.Context(), "节点.csv", []byte("节点,完成日期\n上半年,2027-05-31\n"), nil)
	require.NotNil(t, procedure.AsError(err))
}

func TestAScheduleRejectsWrongRowsAndAsksAboutUnclearOnes(t *testing.T) {
	t.Parallel()
	const (
		head    = "节点,完成日期,服务内容,金额（元）\n"
		first   = head + "上半年,2027-05-31,照护,100\n"
		prepaid = "节点,完成日期,服务内容,金额（元）,预付\n签约,2026-12-10,预付款,100,是\n"
	)

	type result struct {
		yuan, advance        int64
		questions, bad, left int
	}

	for name, test := range map[string]struct {
		file, answer string
		want         result
	}{
		"the same day again": {file: first + "上半年,2027-05-31,助浴,20", answer: "", want: result{yuan: 120}},
		"no day":             {file: first + "下半年,,助浴,20", answer: "", want: result{yuan: 100, bad: 1}},
		"an impossible day":  {file: first + "上半年,2027-02-30,助浴,20", answer: "", want: result{yuan: 100, bad: 1}},
		"no amount":          {file: first + "上半年,2027-05-31,助浴,", answer: "", want: result{yuan: 100, bad: 1}},
		"no first name": {
			file:   head + ",2027-05-31,照护,100\n下半年,2027-11-30,助浴,20",
			answer: "",
			want:   result{yuan: 20, bad: 1},
		},
		"the right total":          {file: first + "合计,,,100", answer: "", want: result{yuan: 100}},
		"another total":            {file: first + "合计,,,101", answer: "items", want: result{yuan: 100, questions: 1}},
		"a total with a wrong row": {file: first + "下半年,,助浴,20\n合计,,,120", answer: "", want: result{yuan: 100, bad: 1}},
		"a detail": {
			file:   first + ",,①助浴,20",
			answer: "yes",
			want:   result{yuan: 100, questions: 1, left: 1},
		},
		"no detail": {file: first + ",,①助浴,20", answer: "no", want: result{yuan: 120, questions: 1}},
		"a detail by its name": {
			file:   first + "其中,,助浴,20",
			answer: "yes",
			want:   result{yuan: 100, questions: 1, left: 1},
		},
		"numbered items": {
			file:   head + "上半年,2027-05-31,①照护,100\n,,②助浴,20",
			answer: "",
			want:   result{yuan: 120},
		},
		"an advance by its name": {
			file:   first + "预付款,2026-12-10,启动,20",
			answer: spreadsheet.Yes,
			want:   result{yuan: 120, advance: 20, questions: 1},
		},
		"two items in advance": {file: prepaid + "签约,,器材,20,是", answer: "", want: result{yuan: 120, advance: 120}},
		"only one of them": {
			file:   prepaid + "签约,,器材,20,否",
			answer: "",
			want:   result{yuan: 100, advance: 100, bad: 1},
		},
	} {
		s, err := ReadSchedule(t.Context(), "节点.csv", []byte(test.file), nil)
		require.NoError(t, err, name)
		if test.answer != "" {
			require.NotEmpty(t, s.Questions, name)
			s, err = ReadSchedule(t.Context(), "节点.csv", []byte(test.file),
				map[string]string{s.Questions[0].ID: test.answer})
			require.NoError(t, err, name)
		}
		advance := Terms{Milestones: s.Milestones}.advanceTotal()
		assert.Equal(t, test.want, result{s.Sum / 100, advance / 100, len(s.Questions), s.BadRows, s.LeftRows}, name)
	}
}

func TestAnAmountThatIsMergedOverTwoItemsRejectsBoth(t *testing.T) {
	t.Parallel()
	const sheet = "Sheet1"
	file := excelize.NewFile()
	for cell, row := range map[string][]string{
		"A1": {"节点", "完成日期", "服务内容", "金额"},
		"A2": {"上半年", "2027-05-31", "照护", "100"},
		"A3": {"上半年", "2027-05-31", "助浴"},
		"A4": {"下半年", "2027-11-30", "照护", "20"},
	} {
		require.NoError(t, file.SetSheetRow(sheet, cell, &row))
	}
	require.NoError(t, file.MergeCell(sheet, "D2", "D3"))
	content, err := file.WriteToBuffer()
	require.NoError(t, err)

	schedule, err := ReadSchedule(t.Context(), "节点.xlsx", content.Bytes(), nil)
	require.NoError(t, err)
	require.Equal(t, 2, schedule.BadRows)
}

func TestAScheduleReadsIncompleteAndUnreadableCells(t *testing.T) {
	t.Parallel()
	const head = "节点,完成日期,服务内容,金额\n"
	for name, test := range map[string]struct {
		rows string
		bad  int
	}{
		"a total without a number":       {"上半年,2027-05-31,照护,100\n合计,,,见附件", 0},
		"a day after an impossible one":  {"上半年,2027-02-30,照护,100\n上半年,2027-05-31,助浴,20", 1},
		"no day after an impossible one": {"上半年,2027-02-30,照护,100\n上半年,,助浴,20", 1},
	} {
		t.Run(name, func(t *testing.T) {
			schedule, err := ReadSchedule(t.Context(), "节点.csv", []byte(head+test.rows), nil)
			require.NoError(t, err)
			require.Equal(t, test.bad, schedule.BadRows)
			require.Empty(t, schedule.Questions)
			for _, milestone := range schedule.Milestones {
				require.False(t, milestone.Due.IsZero())
			}
		})
	}
}
