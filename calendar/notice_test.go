package calendar

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	afterSpring = "2月14日（周日）上班。"
	afterList   = "10月9日（周六）上班。"
	afterAll    = "2026年11月5日"
)

// noticeVariants add text to notice2027. changes are the holidays and worked days that differ from it, and note
// is part of a note.
var noticeVariants = []struct{ after, add, changes, note string }{
	{afterSpring, "鼓励各单位统筹年休假，让职工在小年（1月30日）休息。", "", "「鼓励各单位统筹年休假，让职工在小年（1月30日）休息」仅为提倡"},
	{afterSpring, "提倡2月4日放假，1月30日上班。", "", "仅为提倡"},
	{afterSpring, "建议：2月4日放假。", "", "仅为提倡"},
	{afterSpring, "2月4日，有条件的单位放假。", "", "仅为提倡"},
	{afterSpring, "2月4日放假与否由各单位自行决定。", "", "仅为提倡"},
	{"共9天", "（建议2月4日（周四）也放假）", "", "仅为提倡"},
	{"共9天", "，倡导2月4日放假", "", "仅为提倡"},
	{"共9天", "，提倡错峰出行，2月20日上班", "+上班 2-20", ""},
	{afterSpring, "请注意：2月20日上班。", "+上班 2-20", ""},
	{afterSpring, "2月20号上班。", "", "2月20号上班"},
	{afterSpring, "2月15日（周一）起正常上班。", "", "未读取"},
	{afterSpring, "\n（三）肉孜节：3月10日（周三）是本地的肉孜节，3月10日至12日放假，共3天。", "+肉孜节 3-10 3-12", "「肉孜节」含有"},
	{afterSpring, "肉孜节：3月10日过节，3月11日放假1天。", "+肉孜节 3-11 3-11", "「3月10日过节」未读取"},
	{afterSpring, "开斋节（肉孜节）：3月10日是开斋节，放假1天。", "+开斋节 3-10 3-10", "开斋节"},
	{afterSpring, "3. “壮族三月三”：4月8日、9日放假。4月11日上班。", "+壮族三月三 4-8 4-9 +上班 4-11", "壮族三月三"},
	{afterSpring, "三、三月三、敬老节：4月8日放假。", "+三月三、敬老节 4-8 4-8", "三月三"},
	{afterSpring, "详见附件\n那达慕：7月20日放假。", "+那达慕 7-20 7-20", "那达慕"},
	{afterSpring, "古尔邦节5月17日至18日放假。", "+古尔邦节 5-17 5-18", "古尔邦节"},
	{"6月9日（周三）放假1天，不调休", "，古尔邦节5月17日放假", "+古尔邦节 5-17 5-17", "古尔邦节"},
	{afterSpring, "火把节、州庆：7月20日放假。8月20日放假。", "+火把节、州庆 7-20 7-20 +火把节、州庆 8-20 8-20", "火把节"},
	{afterSpring, "各单位可2月4日放假。", "", "仅为提倡"},
	{afterSpring, "火把节：5月5日至6日放假。", "+火把节 5-6 5-6", "火把节"},
	{afterSpring, "州庆7月20日放假。7月24日上班。", "", "「7月24日上班」未读取"},
	{afterSpring, "2月15日为庆祝花灯节放假。", "", "未读取"},
	{afterSpring, "妇女节：3月8日放假半天。", "", "未读取"},
	{afterSpring, "雪顿节：鼓励8月2日放假。", "", "仅为提倡"},
	{"二、春节", "、藏历新年", "+春节、藏历新年 2-5 2-13 -春节 2-5 2-13", "藏历新年"},
	{afterList, "\n二、作息\n（一）夏季作息时间：自5月1日起实行，上班时间为：10:00。", "", "未读取"},
	{afterList, "\n示例区人民政府办公室\n2026年12月1日\n", "", ""},
	{afterAll, "\n补充通知\n12月31日放假。", "", "12月31日放假」未读取"},
	{afterAll, "\n2027年雪顿节放假时间为8月2日至4日，共3天。", "+雪顿节 8-2 8-4", "雪顿节"},
	{afterAll, "\n安排如下：\n雪顿节放假3天。即：8月2日至4日放假。8月1日上班。", "+雪顿节 8-2 8-4 +上班 8-1", "雪顿节"},
	{afterAll, "\n三月三：4月8日放假，4月9日调休，4月11日上班。", "", "未读取"},
	{afterSpring, "春节2月4日也放假。2月20日调休，照常上班。", "+春节 2-4 2-13 +上班 2-20 -春节 2-5 2-13", ""},
	{afterAll, "\n2026年雪顿节放假时间为8月2日至4日，共3天。", "", "未读取"},
	{afterAll, "\n现调整劳动节放假安排如下：5月1日至6日放假。", "", "未读取"},
	{afterAll, "\n一、延长2027年春节假期至2月16日（农历正月十一，星期二），2月17日起正常上班。", "+春节 2-5 2-16 -春节 2-5 2-13 -上班 2-14", "2月14日（周日）不再上班"},
	{afterList, "国庆节假期延长到10月8日。", "+国庆节 10-1 10-8 -国庆节 10-1 10-7", "延长至10月8日"},
	{afterAll, "\n延长2026年春节假期至2月16日。", "", "未读取"},
	{afterAll, "\n延长春节假期至2月16日，2月19日起正常上班。", "", "未读取"},
	{afterAll, "\n中小学春节假期延长至2月20日。", "", "未读取"},
	{afterAll, "\n建议延长春节假期至2月16日。", "", "仅为提倡"},
	{"节假日期间，", "2月6日由领导带班，", "", "未读取"},
	{"国办发明电〔2026〕10号", "\n本通知自2026年12月1日起执行。", "", "未读取"},
}

func tableLines(t YearTable) (lines []string) {
	for _, h := range t.Holidays {
		lines = append(lines,
			fmt.Sprintf("%s %d-%d %d-%d", h.Name, h.From.Month, h.From.Day, h.Through.Month, h.Through.Day))
	}
	for _, d := range t.Work {
		lines = append(lines, fmt.Sprintf("上班 %d-%d", d.Month, d.Day))
	}
	return lines
}

func TestTranscribe_TextOutsideTheNationalHolidays(t *testing.T) {
	t.Parallel()
	base := tableLines(Official().Years()[2])
	for _, tc := range noticeVariants {
		t.Run(tc.add, func(t *testing.T) {
			require.Equal(t, 1, strings.Count(notice2027, tc.after))
			got, err := Transcribe([]byte(strings.Replace(notice2027, tc.after, tc.after+tc.add, 1)))
			require.NoError(t, err)
			var changes []string

			differ := func(sign string, these, those []string) {
				for _, line := range these {
					if !slices.Contains(those, line) {
						changes = append(changes, sign+line)
					}
				}
			}

			differ("+", tableLines(got.Table), base)
			differ("-", base, tableLines(got.Table))
			require.Equal(t, tc.changes, strings.Join(changes, " "))
			require.Equal(t, tc.note == "", len(got.Notes) == 0, got.Notes)
			require.Contains(t, strings.Join(got.Notes, "\n"), tc.note)

			got.Table.Version = "2027-9"
			require.NoError(t, got.Table.Validate())
		})
	}
}

func TestTranscribe_RefusesARegionalHolidayUnderItsOwnName(t *testing.T) {
	t.Parallel()
	_, err := Transcribe([]byte(strings.Replace(notice2027, afterSpring, afterSpring+"肉孜节：3月10日至12日放假，共4天。", 1)))
	require.ErrorContains(t, err, "「肉孜节」一条无法识别：原文为共 4 天，实际为 3 天")
	_, err = Transcribe([]byte(strings.Replace(notice2027, "共9天", "共9天，州庆7月20日放假", 1)))
	require.ErrorContains(t, err, "7月20日（周二）与其他放假日相隔过远")
}

func TestTranscribe_LinesMayBreakAnywhere(t *testing.T) {
	t.Parallel()
	want, text := Official().Years()[2], []rune(notice2027)
	for width := 1; width < 40; width++ {
		var lines []string
		for line := range slices.Chunk(text, width) {
			lines = append(lines, string(line))
		}
		got, err := Transcribe([]byte(strings.Join(lines, "\n")))
		require.NoError(t, err, width)
		require.Empty(t, got.Notes, width)
		require.Equal(t, tableLines(want), tableLines(got.Table), width)
	}
}

func TestTranscribe_CountsNotesBeyondTheLimit(t *testing.T) {
	t.Parallel()
	text := notice2027
	for i := range maxNotes + 5 {
		text += fmt.Sprintf("\n第%d组2月6日值班。", i)
	}
	got, err := Transcribe([]byte(text))
	require.NoError(t, err)
	require.Len(t, got.Notes, maxNotes+1)
	require.Contains(t, got.Notes[maxNotes], "另有 5 条")
}
