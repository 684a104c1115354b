package ballot_test

import (
	"bytes"
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding/simplifiedchinese"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/demorolls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
)

// row is one row of a file by its headings.
type row map[string]string

// owned is a row of an owners' roll with which nothing is wrong, changed by pairs of heading and text.
func owned(code string, change ...string) row {
	r := row{
		"编号": code, "楼栋": "1", "单元": "1", "楼层": "1", "房号": code, "用途": "住宅", "建筑面积（平方米）": "80.00", "面积来源": "登记簿",
		"业主姓名": "示例-张一", "证件号码": "990101********" + strings.Repeat("0", max(4-len(code), 0)) + code,
	}
	for i := 0; i < len(change); i += 2 {
		r[change[i]] = change[i+1]
	}
	return r
}

// rowOf writes a line as a person would.
func rowOf(l ballot.Line, c rules.Counting) row {
	var names, ids, shares []string
	for _, o := range l.Owners {
		names, ids = append(names, o.Name), append(ids, o.ID)
		if o.Den > 0 {
			shares = append(shares, fmt.Sprintf("%d/%d", o.Num, o.Den))
		}
	}

	r := row{
		"编号":   l.Code,
		"楼栋":   l.Building,
		"单元":   l.Stair,
		"楼层":   l.Floor,
		"房号":   l.Room,
		"联系方式": l.Contact,
		"证件号码": strings.Join(ids, "；"),
		"监护人":  l.Guardian,
	}

	r[map[rules.Counting]string{
		rules.ByOwner:     "业主姓名",
		rules.ByHousehold: "户代表",
		rules.ByResident:  "姓名",
	}[c]] = strings.Join(names, "；")

	if c != rules.ByOwner {
		return r
	}
	word := map[bool]string{true: "是", false: "否"}
	r["用途"] = map[rules.UnitUse]string{rules.Residential: "住宅", rules.NonResidential: "非住宅", rules.Parking: "车位"}[l.Use]
	r["建筑面积（平方米）"] = fmt.Sprintf("%d.%02d", l.Area/100, l.Area%100)
	r["面积来源"] = map[string]string{"register": "登记簿", "survey": "实测", "contract": "合同"}[l.AreaSource]
	r["份额"] = strings.Join(shares, "；")
	r["买受人标识"] = l.Buyer
	r["投票人"] = l.Voter
	r["建设单位所有"], r["已交付"] = word[l.Developer], word[l.Delivered]
	return r
}

// filled fills rows into the template.
func filled(t require.TestingT, c rules.Counting, format string, rows ...row) []byte {
	content, err := ballot.Template(c, format)
	require.NoError(t, err)
	if format == "csv" {
		heads, err := csv.NewReader(bytes.NewReader(bytes.TrimPrefix(content, []byte("\uFEFF")))).Read()
		require.NoError(t, err)
		out := bytes.NewBuffer(content)
		w := csv.NewWriter(out)
		for _, r := range rows {
			require.NoError(t, w.Write(r.under(heads)))
		}
		w.Flush()
		require.NoError(t, w.Error())
		return out.Bytes()
	}

	book, err := excelize.OpenReader(bytes.NewReader(content))
	require.NoError(t, err)
	defer book.Close()
	heads, err := book.GetRows("清册")
	require.NoError(t, err)
	require.Len(t, heads, 1)

	for i, r := range rows {
		for col, text := range r.under(heads[0]) {
			if text != "" {
				require.NoError(t, book.SetCellStr("清册", at(t, col, i+2), text))
			}
		}
	}

	var out bytes.Buffer
	require.NoError(t, book.Write(&out))
	return out.Bytes()
}

func (r row) under(heads []string) []string {
	texts := make([]string, len(heads))
	for i, head := range heads {
		texts[i] = r[head]
	}
	return texts
}

func at(t require.TestingT, col, row int) string {
	name, err := excelize.CoordinatesToCellName(col+1, row)
	require.NoError(t, err)
	return name
}

func read(t testing.TB, name string, content []byte, c rules.Counting) ballot.Report {
	t.Helper()
	report, err := ballot.ReadRoll(t.Context(), name, content, ballot.Occasion{Counting: c}, ballot.DefaultLimits())
	require.NoError(t, err)
	return report
}

// TestRoundTrip fills the templates with the demonstration's rolls and gets the same lines back, in every
// format and encoding.
func TestRoundTrip(t *testing.T) {
	t.Parallel()
	resident := ballot.Line{
		Code:     "0101-00001",
		Building: "3",
		Stair:    "1",
		Floor:    "-1",
		Room:     "201",
		Guardian: "示例-林二",
		Owners:   []ballot.Owner{{Name: "示例-陈一", ID: "990101********0015"}},
		Contact:  "000-0000-0001",
	}
	for c, lines := range map[rules.Counting][]ballot.Line{
		rules.ByOwner:     demorolls.TingyuRoll(),
		rules.ByHousehold: demorolls.HuaiyinHouseholds()[:90],
		rules.ByResident:  {resident},
	} {
		var rows []row
		for _, l := range lines {
			rows = append(rows, rowOf(l, c))
		}
		text := filled(t, c, "csv", rows...)
		plain := bytes.TrimPrefix(text, []byte("\uFEFF"))
		gb, err := simplifiedchinese.GB18030.NewEncoder().Bytes(plain)
		require.NoError(t, err)

		for name, content := range map[string][]byte{
			"a.csv": text, "plain.csv": plain, "gb.CSV": gb, "a.xlsx": filled(t, c, "xlsx", rows...),
		} {
			report := read(t, name, content, c)
			assert.Empty(t, report.Bad, name)
			assert.Empty(t, report.Unused, name)
			assert.Equal(t, lines, report.Lines, name)
			assert.Equal(t, len(lines), report.Rows, name)
			assert.Equal(t, ballot.Fingerprint(lines), ballot.Fingerprint(report.Lines), name)
			if c == rules.ByOwner {
				assert.EqualValues(t, 800000, report.Area, name)
			}
		}
	}
}

// TestColumns finds columns in any order, by headings in full or half width, and tells which it did not use.
func TestColumns(t *testing.T) {
	t.Parallel()
	file := "备注,户代表 *, 楼 栋,编号\n租户,示例-张一,2,2-1-101\n,,,\n\n,示例-李二,2,2-1-102\n"
	report := read(t, "户.csv", []byte(file), rules.ByHousehold)
	assert.Empty(t, report.Bad)
	assert.Equal(t, []string{"备注"}, report.Unused)
	assert.Equal(t, 2, report.Rows)
	assert.Equal(t, []ballot.Line{
		{Code: "2-1-101", Building: "2", Owners: []ballot.Owner{{Name: "示例-张一"}}},
		{Code: "2-1-102", Building: "2", Owners: []ballot.Owner{{Name: "示例-李二"}}},
	}, report.Lines)
	// A formula in a column that nobody uses harms nobody.
	assert.Empty(t, read(t, "户.csv", []byte("备注,户代表,楼栋,编号\n=1+1,示例-张一,2,2-1-101\n"), rules.ByHousehold).Bad)
}

// TestRemarks quotes remarks in one assumption, and marks the rows of those that speak of a death or a change.
func TestRemarks(t *testing.T) {
	t.Parallel()
	file := "编号,楼栋,业主姓名,建筑面积,备注\n"
	for i, remark := range []string{"出租", "出租", "空置，业主在外地", "", "业主已故", "含车位", "出租，已换人"} {
		file += fmt.Sprintf("1-1-10%d,1,示例-张%c,80,%s\n", i+1, []rune("一二三四五六七")[i], remark)
	}
	report := read(t, "业主.csv", []byte(file), rules.ByOwner)
	var marked []int
	for _, d := range report.Doubts {
		marked = append(marked, d.Row)
	}
	assert.Equal(t, []int{6, 7, 8}, marked)
	assert.Contains(t, fmt.Sprint(report.Assumed), "有 3 行的“备注”填写为“出租”（2 行）、“空置，业主在外地”（1 行）。")
}

// TestRefusedFiles gives files that cannot be read as a roll at all, each with its code.
func TestRefusedFiles(t *testing.T) {
	t.Parallel()
	good := "编号,楼栋,户代表\n1-1,1,示例-张一\n"
	limits := ballot.DefaultLimits()
	tight := limits
	tight.Rows = 1
	tight.Columns = 3
	tight.File = 60
	for name, c := range map[string]struct {
		file, text string
		counting   rules.Counting
		limits     ballot.Limits
		code       string
	}{
		"ending":         {"a.pdf", good, rules.ByHousehold, limits, "roll.format"},
		".xls cut off":   {"a.xlsx", "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", rules.ByHousehold, limits, "roll.unreadable"},
		"no archive":     {"a.xlsx", "PK\x03\x04x", rules.ByHousehold, limits, "roll.unreadable"},
		"unit":           {"a.csv", good, "car", limits, ballot.CodeRollCounting},
		"column missing": {"a.csv", "编号,楼栋\n1-1,1\n", rules.ByHousehold, limits, "roll.columns"},
		"empty":          {"a.csv", "", rules.ByHousehold, limits, "roll.empty"},
		"headings only":  {"a.csv", "编号,楼栋,户代表\n", rules.ByHousehold, limits, "roll.empty"},
		"encoding":       {"a.csv", "\xff\xff\xff\xff", rules.ByHousehold, limits, "roll.encoding"},
		"quotes":         {"a.csv", good + "1-2,1,\"示例", rules.ByHousehold, limits, "roll.unreadable"},
		"bytes":          {"a.csv", good + strings.Repeat("\n", 60), rules.ByHousehold, tight, "roll.too_large"},
		"rows":           {"a.csv", good + "2,1,a\n", rules.ByHousehold, tight, "roll.too_large"},
		"columns":        {"a.csv", good[:len(good)-1] + ",x\n", rules.ByHousehold, tight, "roll.too_large"},
	} {
		_, err := ballot.ReadRoll(t.Context(), c.file, []byte(c.text), ballot.Occasion{Counting: c.counting}, c.limits)
		refused(t, err, c.code, name)
	}

	tight.File = limits.File
	report, err := ballot.ReadRoll(t.Context(), "a.csv", []byte(good),
		ballot.Occasion{Counting: rules.ByHousehold}, tight)
	require.NoError(t, err, "what is just within the limits is read")
	assert.Len(t, report.Lines, 1)
}

func refused(t *testing.T, err error, code, name string) {
	t.Helper()
	var refusal *procedure.Error
	if assert.ErrorAs(t, err, &refusal, name) {
		assert.Equal(t, code, refusal.Code, name)
		assert.Equal(t, procedure.Invalid, refusal.Kind, name)
	}
}

// TestLargeRoll reads 100,000 lines.
func TestLargeRoll(t *testing.T) {
	t.Parallel()
	const n = 100_000
	var file bytes.Buffer
	file.WriteString("编号,楼栋,用途,建筑面积（平方米）,面积来源,业主姓名,证件号码\n")
	for i := range n {
		fmt.Fprintf(&file, "%d-%d,%d,住宅,%d.%02d,实测,示例-张,%d\n", i/100, i, i/100, 50+i%90, i%100, i)
	}

	report := read(t, "large.csv", file.Bytes(), rules.ByOwner)
	assert.Empty(t, report.Bad)
	require.Len(t, report.Lines, n)
	voters, total, _, err := ballot.BuildVoters("CN-1", report.Lines, rules.RollOptions{
		Counting: rules.ByOwner,
		BuyerKey: rules.ExactSet,
	}, ballot.Secret{1})
	require.NoError(t, err)
	assert.Equal(t, rules.Weight{Heads: n, Area: report.Area}, total)
	assert.Equal(t, []string{"000001", "100000"}, []string{voters[0].No, voters[n-1].No})
}

// TestManyBadLines lists only so many, and counts all.
func TestManyBadLines(t *testing.T) {
	t.Parallel()
	report := read(t, "a.csv", []byte("编号,楼栋,户代表\n1,1,张\n"+strings.Repeat(",1,张\n", 600)), rules.ByHousehold)
	assert.Len(t, report.Bad, spreadsheet.MaxReported)
	assert.Equal(t, 600, report.BadRows)
	assert.Len(t, report.Lines, 1)
}

// FuzzReadRoll reads anything, and what it takes can always be counted.
func FuzzReadRoll(f *testing.F) {
	good, bad := owned("0001"), owned("0001", "份额", "1/0", "业主姓名", "=张；李")
	for _, format := range []string{"csv", "xlsx"} {
		f.Add(format, "owner", filled(f, rules.ByOwner, format, good, bad, owned("0003", "买受人标识", "K1")))
		f.Add(format, "resident18",
			filled(f, rules.ByResident, format, rowOf(ballot.Line{Code: "1", Building: "1"}, rules.ByResident)))
	}

	f.Add("csv", "household", []byte("编号,楼栋,户代表\n1-1,1,\"示例-张一\"\n1-1,1,\n"))
	f.Add("csv", "household", []byte("\xb1\xe0\xba\xc5,x\n"))
	f.Add("csv", "owner", []byte("编号,楼栋,用途,建筑面积（平方米）,面积来源,业主姓名,证件号码,已交付\n1,1,车位,1.5,合同,a；a,1；,N\n"))

	f.Fuzz(func(t *testing.T, format, counting string, content []byte) {
		c := rules.Counting(counting)
		limits := ballot.Limits{File: 1 << 20, Unpacked: 4 << 20, Rows: 1000, Columns: 64}
		report, err := ballot.ReadRoll(context.Background(), "a."+format, content, ballot.Occasion{Counting: c}, limits)
		if err != nil {
			var refusal *procedure.Error
			require.ErrorAs(t, err, &refusal, "every end is a refusal that says why")
			return
		}

		require.Equal(t, report.Rows, len(report.Lines)+report.BadRows)
		for _, b := range report.Bad {
			require.Positive(t, b.Row)
			require.NotEmpty(t, b.Why)
			require.NotEmpty(t, b.Column)
		}

		if len(report.Lines) == 0 {
			return
		}
		_, _, _, err = ballot.BuildVoters("CN-1", report.Lines, rules.RollOptions{
			Counting: c,
			BuyerKey: rules.ExactSet,
		}, ballot.Secret{1})
		var refusal *procedure.Error
		if errors.As(err, &refusal) {
			require.Equal(t, ballot.CodeRollSpeaker, refusal.Code, "only several voters of one buyer are found later")
		}

		for _, l := range report.Lines {
			texts := []string{l.Code, l.Building, l.Buyer, l.Contact}
			for _, o := range l.Owners { // an unsold home may have none
				texts = append(texts, o.Name)
			}
			for _, text := range texts {
				require.Equal(t, text, spreadsheet.SafeCell(text), "no formula comes in")
			}
		}

		require.True(t, slices.IsSortedFunc(report.Bad, func(a, b spreadsheet.BadLine) int { return a.Row - b.Row }))
	})
}
