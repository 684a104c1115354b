package ballot_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
)

// located is a roll of a register, in which one column says where a home is.
func located(head string, addresses ...string) []byte {
	text := head + ",规划用途,建筑面积,面积来源,权利人,证件号码\n"
	for i, a := range addresses {
		text += fmt.Sprintf("%s,住宅,80,登记簿,甲%c,E%d\n", a, '一'+i, 1234567+i)
	}
	return []byte(text)
}

func homes(r ballot.Report) string {
	var all []string
	for _, l := range r.Lines {
		all = append(all, strings.Join([]string{l.Code, l.Building, l.Stair, l.Floor, l.Room}, "|"))
	}
	return strings.Join(all, "，")
}

// TestAddresses reads building, stair and room from one column where the file has no others.
func TestAddresses(t *testing.T) {
	t.Parallel()
	for _, head := range []string{"房屋坐落", "坐落", "房屋地址", "地址", "不动产坐落"} {
		report := read(t, "a.csv", located(head, "示例花园1号楼1单元101室", "示例花园1号楼1单元102室", "示例花园2号楼1单元101室"), rules.ByOwner)
		require.Empty(t, report.Bad, head)
		require.Empty(t, report.Questions, head)
		assert.Equal(t, "1-1-101|1|1||101，1-1-102|1|1||102，2-1-101|2|1||101", homes(report), head)
	}

	report := read(t, "a.csv", located("坐落", "1-1-101", "1-2-101"), rules.ByOwner)
	assert.Equal(t, "1-1-101|1|1||101，1-2-101|1|2||101", homes(report))
	report = read(t, "a.csv", located("坐落,房号", "示例花园1号楼,101", "示例花园2号楼,101"), rules.ByOwner)
	assert.Equal(t, "1-101|1|||101，2-101|2|||101", homes(report))
	report = read(t, "a.csv", located("坐落", "\"示例花园\n1号楼1单元3层东户\"", "示例花园1号楼1单元4层东户", "示例花园1号楼1单元4层2室"), rules.ByOwner)
	assert.Equal(t, "1-1-3层东|1|1|3|东，1-1-4层东|1|1|4|东，1-1-402|1|1|4|2", homes(report), "%v", report.Bad)

	report = read(t, "a.csv", []byte("户主,家庭住址\n甲一,1栋101\n甲二,同上\n"), rules.ByHousehold)
	require.Len(t, report.Bad, 1, "the second household of one home")
	report = read(t, "a.csv", located("楼栋,楼层,房号", "1,3,2", "1,4,2"), rules.ByOwner)
	assert.Equal(t, "1-302|1||3|2，1-402|1||4|2", homes(report), "%v", report.Bad)
	report = read(t, "a.csv", located("楼栋,楼层,房号", "1,3,2", "1,4,3"), rules.ByOwner)
	assert.Equal(t, "1-2|1||3|2，1-3|1||4|3", homes(report))

	// Rows that cannot be cut are blamed, the others are read.
	report = read(t, "a.csv", located("坐落", "1号楼101", "示例花园", "", "1号楼102"), rules.ByOwner)
	assert.Len(t, report.Lines, 2)
	require.Len(t, report.Bad, 2, "%v", report.Bad)
	assert.Equal(t, spreadsheet.BadLine{
		Row:    3,
		Column: "房屋坐落",
		Value:  "示例花园",
		Why:    "无法识别楼栋和房号，格式如“1号楼1单元101室”",
	}, report.Bad[0])
	assert.Equal(t, "未填写", report.Bad[1].Why)

	// Where the file has the columns themselves, the address is nobody's business.
	report = read(t, "a.csv", located("楼栋,房号,地址", "1,101,别处", "1,102,"), rules.ByOwner)
	assert.Equal(t, []string{"地址"}, report.Unused)
	assert.Equal(t, "1-101|1|||101，1-102|1|||102", homes(report))
}

// TestAddressesUnderOtherHeadings: a roll without a column for the building has whole addresses in another one.
func TestAddressesUnderOtherHeadings(t *testing.T) {
	t.Parallel()
	const want = "1-1-101|1|1||101，2-1-101|2|1||101"
	for _, head := range []string{"房号", "室号", "房间", "编号", "房屋信息", "户"} {
		report := read(t, "a.csv", located(head, "示例花园1号楼1单元101室", "示例花园2号楼1单元101室"), rules.ByOwner)
		require.Empty(t, report.Bad, head)
		require.Empty(t, report.Questions, head)
		assert.Equal(t, want, homes(report), head)
		assert.Empty(t, report.Unused, head)
		require.NotEmpty(t, report.Notes, head)
		assert.Equal(t, "“"+head+"”列的内容为房屋坐落，按房屋坐落读取", report.Notes[0].Text)
	}

	report := read(t, "a.csv", located("房号", "1-1-101", "2-1-101"), rules.ByOwner)
	assert.Equal(t, want, homes(report), "a room that says its building")
	report = read(t, "a.csv", located("编号,房号", "A1,1幢1单元101", "A2,2幢1单元101"), rules.ByOwner)
	assert.Equal(t, "A1|1|1||101，A2|2|1||101", homes(report), "the codes stay")
	report = read(t, "a.csv", []byte("姓名,房号,证件号码\n甲一,1栋1单元101,E1234567\n甲二,1栋1单元102,E1234568\n"), rules.ByResident)
	assert.Equal(t, "1-1-101-1|1|1||101，1-1-102-1|1|1||102", homes(report), "%v", report.Bad)

	for _, head := range []string{"编号,楼栋,房号", "编号,楼栋,房屋坐落"} { // of a template, filled in where it was handy
		report = read(t, "a.csv", located(head, ",,1幢1单元101", ",,2幢1单元101"), rules.ByOwner)
		assert.Equal(t, want, homes(report), "%s: %v", head, report.Bad)
	}
	report = read(t, "a.csv", located("楼栋,房号", ",101", ",102"), rules.ByOwner)
	require.Len(t, report.Bad, 2)
	assert.Equal(t, "未填写", report.Bad[0].Why, "nothing makes up for the building")

	// Rooms alone do not tell the building, nor do codes.
	for _, head := range []string{"房号", "编号"} {
		_, err := ballot.ReadRoll(t.Context(), "a.csv", located(head, "101", "102"),
			ballot.Occasion{Counting: rules.ByOwner}, ballot.DefaultLimits())
		assert.ErrorContains(t, err, "缺少必需的列：楼栋", head)
	}
}

// TestAddressesInDoubt: what bare numbers count is assumed once for the file, and can be changed.
func TestAddressesInDoubt(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		first, second, answer, want string
	}{
		{"1-101", "2-101", "yes", "1-101|1|||101，2-101|2|||101"},
		{"1-101", "2-101", "no", ""},
		{"1-1-101", "1-2-201", "yes", "1-1-101|1|1||101，1-2-201|1|2||201"},
		{"1-1-101", "1-2-201", "floor", "1-101|1||1|101，1-201|1||2|201"},
	} {
		content := located("坐落", c.first, c.second)
		report := read(t, "a.csv", content, rules.ByOwner)
		require.Empty(t, report.Questions, c.first)
		require.Len(t, report.Assumed, 1, c.first)
		o := ballot.Occasion{Counting: rules.ByOwner, Answers: map[string]string{report.Assumed[0].ID: c.answer}}
		report, err := ballot.ReadRoll(t.Context(), "a.csv", content, o, ballot.DefaultLimits())
		require.NoError(t, err)
		assert.Equal(t, c.want, homes(report), c.first+" "+c.answer)
	}
}
