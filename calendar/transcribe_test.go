package calendar

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
)

// notice2027 has the form of the notices, as a page of the government shows them when it is copied.
const notice2027 = `国务院办公厅关于2027年
部分节假日安排的通知
国办发明电〔2026〕10号
各省、自治区、直辖市人民政府，国务院各部委、各直属机构：
　　经国务院批准，现将2027年元旦、春节、清明节、劳动节、端午节、中秋节和国庆节放假调休日期的具体安排通知如下。
　　一、元旦：1月1日（周五）至3日（周日）放假，共3天。
　　二、春节：2月5日（农历除夕、周五）至13日（农历正月初八、周六）放假调休，共9天。1月31日（周日）、2月14日（周日）上班。
　　三、清明节：4月3日（周六）至5日（周一）放假，共3天。
　　四、劳动节：5月1日（周六）至5日（周三）放假调休，共5天。5月8日（周六）上班。
　　五、端午节：6月9日（周三）放假1天，不调休。
　　六、中秋节：9月15日（周三）放假1天，不调休。
　　七、国庆节：10月1日（周五）至7日（周四）放假调休，共7天。9月26日（周日）、10月9日（周六）上班。
　　节假日期间，各地区、各部门要妥善安排好值班和安全、保卫等工作，遇有重大突发事件，要按规定及时报告并妥善处置。
国务院办公厅
2026年11月5日`

func TestTranscribe_ANotice(t *testing.T) {
	t.Parallel()
	want := Official().Years()[2]
	half := strings.NewReplacer("（", "(", "）", ")", "：", ":", "，", ",", "至", " - ", "周", "星期")
	for name, text := range map[string]string{
		"as copied":            notice2027,
		"half width":           half.Replace(notice2027),
		"with a mark in front": "\ufeff" + notice2027,
		"months repeated":      strings.Replace(notice2027, "至13日", "到2月13日", 1),
		"zero width":           strings.ReplaceAll(notice2027, "月", "\u200b月"),
	} {
		got, err := Transcribe([]byte(text))
		require.NoError(t, err, name)
		require.Empty(t, got.Notes, name)
		require.Equal(t, want.Off, got.Table.Off, name)
		require.Equal(t, want.Work, got.Table.Work, name)
		require.Equal(t, want.Holidays, got.Table.Holidays, name)
		require.Contains(t, got.Table.Source, "国务院办公厅关于2027年部分节假日安排的通知（国办发明电")
	}
}

// A notice of 2022 began the year on its eve, and joined two holidays.
func TestTranscribe_AcrossTheYear(t *testing.T) {
	t.Parallel()
	got, err := Transcribe([]byte(`关于2023年部分节假日安排的通知 国办发明电〔2022〕16号
一、元旦：2022年12月31日至2023年1月2日放假调休，共3天。六、中秋节、国庆节：9月29日至10月6日放假调休，共8天。10月7日（星期六）、10月8日（星期日）上班。
五、端午节：6月22日放假，与周末连休。`))
	require.NoError(t, err)
	require.Equal(t, []string{"2022年12月31日（周六）放假，不属于 2023 年：请核对 2022 年的数据，需要时另行修改。"}, got.Notes)
	require.Equal(t, Date{2023, 1, 1}, got.Table.Off[0])
	require.Len(t, got.Table.Off, 2+1+8)
	require.Equal(t, Holiday{"中秋节、国庆节", Date{2023, 9, 29}, Date{2023, 10, 6}, true}, got.Table.Holidays[2])
}

func TestTranscribe_RefusesWhatItWouldMisread(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ old, new, says string }{
		"another weekday":      {"9月15日（周三）", "9月15日（周四）", "9月15日（周三）误写为周四"},
		"another number":       {"共9天", "共8天", "原文为共 8 天，实际为 9 天"},
		"no such day":          {"2月14日（周日）", "2月30日", "日期「2月30日」不存在"},
		"neither off nor work": {"5月8日（周六）上班", "5月8日（周六）", "未注明5月8日（周六）为放假或上班"},
		"not off":              {"6月9日（周三）放假1天", "6月9日（周三）不放假", "含有「不放假」字样"},
		"backward":             {"10月1日（周五）至7日（周四）", "10月7日（周四）至1日（周五）", "10月7日（周四）至10月1日（周五）"},
		"a day twice":          {"9月26日（周日）、10月9日", "10月9日（周六）、10月9日", "重复"},
		"no holiday":           {notice2027, "关于2027年部分节假日安排的通知", "未识别到放假安排"},
		"no year":              {notice2027, "一、元旦：1月1日放假", "未识别到年份"},
		"nothing":              {notice2027, " \n", "内容为空"},
		"another encoding":     {notice2027, "\xb9\xd8\xd3\xda", "UTF-8"},
		"too long":             {notice2027, strings.Repeat("长", maxTableBytes), "内容过长"},
	} {
		require.Equal(t, 1, strings.Count(notice2027, tc.old), name)
		_, err := Transcribe([]byte(strings.Replace(notice2027, tc.old, tc.new, 1)))
		require.ErrorContains(t, err, tc.says, name)
	}
}

func TestTranscribe_ThePublicForm(t *testing.T) {
	t.Parallel()
	want := Official().Years()[2]
	type entry = map[string]any
	days := []entry{}
	for _, h := range want.Holidays {
		for d := h.From; !d.After(h.Through); d = d.AddDays(1) {
			days = append(days, entry{"name": h.Name, "date": d, "isOffDay": true})
		}
	}
	for i, name := range []string{"春节", "春节", "劳动节", "国庆节", "国庆节"} {
		days = append(days, entry{"name": name, "date": want.Work[i], "isOffDay": false})
	}
	public := func(papers []string, more ...entry) []byte {
		raw, err := json.Marshal(entry{"$schema": "x", "year": 2027, "papers": papers, "days": append(days, more...)})
		require.NoError(t, err)
		return raw
	}
	got, err := Transcribe(public([]string{"https://www.gov.cn/x.htm"}))
	require.NoError(t, err)
	require.Empty(t, got.Notes)
	require.Equal(t, want.Off, got.Table.Off)
	require.Equal(t, want.Work, got.Table.Work)
	require.Equal(t, want.Holidays, got.Table.Holidays)
	require.Contains(t, got.Table.Source, "https://www.gov.cn/x.htm")

	got, err = Transcribe(public([]string{}, entry{"name": "元旦", "date": "2026-12-31", "isOffDay": true}))
	require.NoError(t, err)
	require.Len(t, got.Notes, 2, "a day of another year, and a forecast")
	require.Empty(t, got.Table.Source)
	require.Equal(t, want.Off, got.Table.Off)
	_, err = Transcribe(public(nil, entry{"name": "元旦", "date": "2027-01-04"}))
	requireCode(t, err, CodeNotice)

	own, err := json.Marshal(want)
	require.NoError(t, err)
	got, err = Transcribe(own)
	require.NoError(t, err)
	require.Equal(t, want, got.Table)
}

func FuzzTranscribe(f *testing.F) {
	f.Add([]byte(notice2027))
	f.Add([]byte(`{"year":2027,"papers":[],"days":[{"name":"元旦","date":"2027-01-01","isOffDay":true}]}`))
	f.Add([]byte(`关于2023年部分节假日安排的通知 一、元旦：2022年12月31日至2023年1月2日放假，共3天`))
	for _, tc := range noticeVariants {
		f.Add([]byte(strings.Replace(notice2027, tc.after, tc.after+tc.add, 1)))
	}

	f.Fuzz(func(t *testing.T, raw []byte) {
		got, err := Transcribe(raw)
		if err != nil {
			requireOwn(t, err)
			return
		}

		for _, d := range append(got.Table.Off, got.Table.Work...) {
			require.True(t, d.Valid())
		}
		for _, note := range got.Notes {
			require.True(t, utf8.ValidString(note))
		}

		if !bytes.Contains(raw, []byte("{")) {
			require.LessOrEqual(t, len(got.Notes), maxNotes+1)
			// Another date below the closing paragraph is reported and changes nothing.
			more, err := Transcribe([]byte(string(raw) + "。\n节假日期间。12月30日值班"))
			if len(raw) < maxTableBytes/2 {
				require.NoError(t, err)
				require.Equal(t, got.Table, more.Table)
				require.NotEmpty(t, more.Notes)
			}
		}

		if got.Table.Validate() == nil {
			_, err := New(got.Table)
			require.NoError(t, err)
		}
	})
}

func requireOwn(t *testing.T, err error) {
	t.Helper()
	var own *Error
	require.ErrorAs(t, err, &own)
}
