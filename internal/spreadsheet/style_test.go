package spreadsheet

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/test/filetest"
)

func TestStrikeThrough(t *testing.T) {
	t.Parallel()
	const (
		first = `<r><rPr><strike/></rPr><t>甲</t></r><r><t> 乙</t></r>`
		// the first run has the font of the cell
		second = `<r><t>甲</t></r><r><rPr><strike val="false"/></rPr><t>乙</t></r>`
	)

	sheets, _, err := readSheets("a.xlsx", filetest.Zip(t, parts(
		"xl/_rels/workbook.xml.rels",
		strings.Replace(relsXML, "</", `<Relationship Id="r3" Type="t/styles" Target="styles.xml"/></`, 1),
		"xl/styles.xml",
		`<styleSheet><fonts><font><strike val="0"/></font><font><strike/></font></fonts>`+
			`<cellXfs><xf fontId="0"/><xf fontId="1"/><xf numFmtId="57"/></cellXfs><dxfs><dxf><font><strike/></font></dxf></dxfs></styleSheet>`,
		"xl/sharedStrings.xml",
		`<sst><si><t>丙</t></si><si>`+first+`</si><si>`+second+`</si></sst>`,
		"xl/worksheets/sheet1.xml",
		`<worksheet><sheetData>`+
			`<row><c t="s"><v>0</v></c><c t="s" s="1"><v>0</v></c><c s="1"/><c s="1"><v>7</v></c><c s="2"><v>18264</v></c></row>`+
			`<row><c t="s"><v>2</v></c><c t="s" s="1"><v>2</v></c><c t="s" s="1"><v>1</v></c><c t="inlineStr"><is>`+
			first+`</is></c></row>`+
			`<row><c s="1"/></row></sheetData><mergeCells><mergeCell ref="D2:E2"/></mergeCells></worksheet>`,
	)), rolls(roomy()))
	require.NoError(t, err)
	assert.Equal(t, []line{
		{
			number: 1,
			cells: []Cell{
				{Text: "丙"},
				{Text: "丙", Struck: true},
				{},
				{Text: "7", Number: true, Struck: true},
				{Text: "1950-01-01", Number: true, Date: true, Month: true},
			},
		},
		{
			number: 2,
			rest:   map[int]string{1: "乙", 3: "乙", 4: "乙"},
			cells: []Cell{
				{Text: "甲乙"},
				{Text: "甲乙", Struck: true},
				{Text: "甲 乙", Struck: true},
				{Text: "甲 乙", Struck: true},
				{Text: "甲 乙", Struck: true, Joined: true, Across: true},
			},
		},
	}, sheets[0].rows)
}

func TestNumberFormats(t *testing.T) {
	t.Parallel()
	number, day := Cell{Text: "3", Number: true}, Cell{Text: "1904-01-04", Number: true, Date: true}
	month := day
	month.Month = true
	for format, want := range map[string]Cell{
		`General`:                        number,
		`0.00"元"`:                        number,
		`0000`:                           {Text: "0003"},
		`0"万元"`:                          {Text: "3万元"},
		`General\万`:                      {Text: "3万"},
		`"¥"#,##0.00\ "万""元"_);[Red]\-0`: {Text: "3万元"},
		`0\.0,"万"`:                       number,
		`0!.0000"万元"`:                    number,
		`0"."0000"万"`:                    number,
		`0"万"0000`:                       number,
		`0.0,"万"`:                        number,
		`yyyy"年"m"月";@`:                  month,
		`[$-409]mmm\-yy`:                 month,
		`YYYY.MM`:                        month,
		`yyyy/m/d`:                       day,
		`m"月"d"日"`:                       day,
		`h:mm`:                           day,
	} {
		assert.Equal(t, want, parseNumberFormat(format).numberCell("3", true), format)
	}
}

func TestRounded(t *testing.T) {
	t.Parallel()
	for stored, want := range map[string]string{
		"1234.5599999999999":     "1234.56",
		"-89.100000000000009":    "-89.1",
		"99.999999999999986":     "100",
		"7.0000000000000007E-2":  "0.07",
		"1.23456789012345":       "",
		"110101199003071234":     "",
		"110101199003071234.0":   "",
		"1.1010119900307123E+17": "",
	} {
		if want == "" {
			want = stored
		}
		assert.Equal(t, want, roundAsDisplayed(stored))
	}
}
