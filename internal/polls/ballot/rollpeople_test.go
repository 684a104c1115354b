package ballot_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// brought reads rows for a poll on 29 January 2027. Every question is answered with answer; empty: none is. The numbers
// of these tests are made to share their masks, so the question about their check digits is not returned.
func brought(t *testing.T, c rules.Counting, answer string, rows ...row) (report ballot.Report) {
	t.Helper()
	o := ballot.Occasion{
		Counting: c,
		Key:      ballot.Secret{1}.People("CN-1"),
		Day:      calendar.Date{Year: 2027, Month: 1, Day: 29},
		Answers:  map[string]string{},
	}

	content := filled(t, c, "csv", rows...)
	for known := -1; known < len(o.Answers); {
		var err error
		report, err = ballot.ReadRoll(t.Context(), "a.csv", content, o, ballot.DefaultLimits())
		require.NoError(t, err)
		known, report.Questions = len(o.Answers), slices.DeleteFunc(report.Questions, aboutCheckDigits)
		for _, q := range report.Questions {
			if answer != "" {
				o.Answers[q.ID] = answer
			}
		}
	}

	return report
}

func aboutCheckDigits(q spreadsheet.Question) bool {
	return strings.Contains(q.Text, "未通过校验")
}

// stored stores lines as a roll has them, and reads them again: what is counted later is what was stored.
func stored(t *testing.T, lines []ballot.Line) []ballot.Line {
	t.Helper()
	text, err := json.Marshal(lines)
	require.NoError(t, err)
	require.NotRegexp(t, `1970|1985|0101001`, string(text), "a day of birth")
	var again []ballot.Line
	require.NoError(t, json.Unmarshal(text, &again))
	return again
}

// TestOneHomeWithoutItsStair asks whether 1幢 101 is 1幢 1单元 101: in silence its area would count twice, or one of
// two homes be lost.
func TestOneHomeWithoutItsStair(t *testing.T) {
	t.Parallel()
	home := func(code, stair, floor string) row {
		return owned(code, "楼栋", "1", "单元", stair, "楼层", floor, "房号", "101", "证件号码", "E"+code)
	}
	for name, c := range map[string]struct {
		rows      []row
		answer    string
		questions int
		bad       string
	}{
		"the same": {
			rows:      []row{home("11", "1", "1"), home("12", "", "")},
			answer:    "11",
			questions: 1,
			bad:       "与第 2 行为同一处房屋",
		},
		"another": {
			rows:      []row{home("11", "1", "1"), home("12", "", "")},
			answer:    "no",
			questions: 1,
			bad:       "",
		},
		"the second of two": {
			rows:      []row{home("11", "1", "1"), home("21", "2", "1"), home("12", "", "1")},
			answer:    "21",
			questions: 1,
			bad:       "与第 3 行为同一处房屋",
		},
		"on another floor": {
			rows:      []row{home("11", "1", "1"), home("12", "", "2")},
			answer:    "",
			questions: 0,
			bad:       "",
		},
		"no stairs in the roll": {
			rows:      []row{home("11", "", "1"), home("12", "", "2")},
			answer:    "",
			questions: 0,
			bad:       "",
		},
	} {
		report := brought(t, rules.ByOwner, c.answer, c.rows...)
		assert.Len(t, report.Questions, c.questions, name)
		assert.Zero(t, spreadsheet.CountUnanswered(report.Questions), name)
		if c.bad == "" {
			assert.Empty(t, report.Bad, name)
		} else if assert.Len(t, report.Bad, 1, name) {
			assert.Contains(t, report.Bad[0].Why, c.bad, name)
		}
	}
}

// TestOneHomeWithMoreWords asks whether 示例花园1号楼 101 is 1号楼 101, once for all homes that are written so.
func TestOneHomeWithMoreWords(t *testing.T) {
	t.Parallel()
	home := func(code, building, room string, more ...string) row {
		return owned(code, append([]string{"楼栋", building, "楼层", "", "房号", room, "证件号码", "E" + code}, more...)...)
	}

	short := []row{home("1", "1", "101"), home("2", "1", "102"), home("3", "2", "101")}
	for name, c := range map[string]struct {
		rows           []row
		questions, bad int // where the answer is yes
	}{
		"the estate": {
			rows:      []row{home("4", "示例花园1号楼", "101"), home("5", "示例花园1号楼", "102"), home("6", "示例花园2号楼", "101")},
			questions: 1,
			bad:       3,
		},
		"the estate, new home": {rows: []row{home("4", "示例花园1号楼", "103")}, questions: 0, bad: 0},
		"two estates": {
			rows:      []row{home("4", "东区3号楼", "101"), home("5", "西区3号楼", "101")},
			questions: 0,
			bad:       0,
		},
		"the room":  {rows: []row{home("4", "1", "东101")}, questions: 1, bad: 1},
		"a shop":    {rows: []row{home("4", "1", "商铺101", "用途", "非住宅")}, questions: 0, bad: 0},
		"the stair": {rows: []row{home("4", "2", "1-101")}, questions: 0, bad: 1},
	} {
		rows := append(slices.Clone(short), c.rows...)
		report := brought(t, rules.ByOwner, "yes", rows...)
		assert.Len(t, report.Questions, c.questions, name)
		assert.Len(t, report.Bad, c.bad, name)
		if c.questions > 0 {
			assert.Empty(t, brought(t, rules.ByOwner, "no", rows...).Bad, name)
		}
	}

	report := brought(t, rules.ByOwner, "yes",
		append(short, home("4", "示例花园1号楼", "101"), home("5", "示例花园1号楼", "103"))...)
	assert.Equal(t, "1", report.Lines[3].Building, "turnout is shown by building")
}

// TestWhoIsWho counts heads as a careful person does. Every home has 80 m².
func TestWhoIsWho(t *testing.T) {
	t.Parallel()
	const x, y, mask, he = "990101197001010015", "990101198502020015", "990101********0015", "990101********0502"
	home := func(n int, name, id string, more ...string) row {
		return owned(fmt.Sprintf("1-1-%d01", n),
			append([]string{"楼层", fmt.Sprint(n), "房号", fmt.Sprintf("%d01", n), "业主姓名", name, "证件号码", id}, more...)...)
	}

	for name, test := range map[string]struct {
		rows      []row
		answer    string
		questions int
		heads     int
	}{
		"spaces": {
			rows:      []row{home(1, "王　芳", mask), home(2, "王芳", mask), home(3, "王 芳", mask)},
			answer:    "",
			questions: 0,
			heads:     1,
		},
		"dots": {
			rows: []row{
				home(1, "甲尔·乙提", mask),
				home(2, "甲尔•乙提", mask),
				home(3, "甲尔．乙提", mask),
				home(4, "甲尔‧乙提", mask),
			},
			answer:    "",
			questions: 0,
			heads:     1,
		},
		"numbers": {
			rows: []row{
				home(1, "王芳", x),
				home(2, "王芳", mask),
				home(3, "王芳", "990101 19700101 0015"),
				home(4, "王芳", "９９０１０１１９７００１０１００１５"),
			},
			answer:    "",
			questions: 0,
			heads:     1,
		},
		"one mask, two people": {rows: []row{home(1, "王芳", x), home(2, "王芳", y)}, answer: "", questions: 0, heads: 2},
		"two masks, one": {
			rows:      []row{home(1, "王芳", x), home(2, "王芳", "9901***********015")},
			answer:    "yes",
			questions: 1,
			heads:     1,
		},
		"two masks, two": {
			rows:      []row{home(1, "王芳", x), home(2, "王芳", "9901***********015")},
			answer:    "no",
			questions: 1,
			heads:     2,
		},
		"two names, one": {
			rows:      []row{home(1, "刘洋", x), home(2, "刘阳", x)},
			answer:    "yes",
			questions: 1,
			heads:     1,
		},
		"two names, two": {
			rows:      []row{home(1, "刘洋", x), home(2, "刘阳", x), home(3, "刘阳", x)},
			answer:    "no",
			questions: 1,
			heads:     2,
		},
		"a remark, one": {
			rows:      []row{home(1, "王芳", mask), home(2, "王芳（女）", mask), home(3, "王芳", x)},
			answer:    "yes",
			questions: 1,
			heads:     1,
		},
		"a remark, two": {
			rows:      []row{home(1, "王芳", mask), home(2, "王芳（女）", mask)},
			answer:    "no",
			questions: 1,
			heads:     2,
		},
		"couples": {
			rows: []row{
				home(1, "甲一、乙二", x+"、"+he),
				home(2, "甲一，乙二", mask+"，"+he),
				home(3, "乙二/甲一", he+"/"+x),
				home(4, "甲一 乙二", x+" "+he),
				home(5, "甲一\n乙二", x+"\n"+he),
				home(6, "甲一和乙二", mask+"和"+he),
				home(7, "甲一+乙二", x+"+"+he),
			},
			answer:    "",
			questions: 0,
			heads:     1,
		},
		"a couple without ids": {
			rows:      []row{home(1, "甲一 乙二", "", "买受人标识", "K1", "投票人", "甲一"), home(2, "甲一；乙二", "", "买受人标识", "K1")},
			answer:    "several",
			questions: 1,
			heads:     1,
		},
		"keys, a space": {
			rows:      []row{home(1, "王　芳", "", "买受人标识", "K1"), home(2, "王芳", "", "买受人标识", "K1")},
			answer:    "",
			questions: 0,
			heads:     1,
		},
		"the developer's spaces": {
			rows:      []row{home(1, "示例（云汀）置业", "", "建设单位所有", "是"), home(2, "示例(云汀)置业", "", "建设单位所有", "是")},
			answer:    "",
			questions: 0,
			heads:     1,
		},
		"the voter's spaces": {
			rows:      []row{home(1, "王芳；李明", x+"；"+y, "投票人", "王　芳"), home(2, "王芳；李明", x+"；"+y, "投票人", "王 芳")},
			answer:    "",
			questions: 0,
			heads:     1,
		},
	} {
		report := brought(t, rules.ByOwner, test.answer, test.rows...)
		assert.Empty(t, report.Bad, name)
		assert.Len(t, report.Questions, test.questions, name)
		voters := built(t, byOwner(rules.ExactSet), stored(t, report.Lines)...)
		assert.Len(t, voters, test.heads, name)
		if test.heads == 1 {
			assert.Len(t, voters[0].Units, len(test.rows), name)
			assert.Equal(t, name == "couples", voters[0].Speaker == "", name+": only joint owners have still to choose")
		}
		slices.Reverse(test.rows)
		assert.Equal(t,
			ballot.Fingerprint(report.Lines),
			ballot.Fingerprint(brought(t, rules.ByOwner, test.answer, test.rows...).Lines),
			name+": in another order",
		)
	}
}

// TestOneNumberForMany blames a number that was copied down the column, and asks nothing about each pair of its people.
func TestOneNumberForMany(t *testing.T) {
	t.Parallel()
	for number, most := range map[string]int{"990101197001010015": 3, "990101********0015": 20} {
		var rows []row
		for i := range most + 1 {
			rows = append(rows, owned(fmt.Sprintf("1-1-%d", i+101), "房号", fmt.Sprint(i+101), "业主姓名",
				"示例-"+string(rune('一'+7*i))+string(rune('乙'+5*i)), "证件号码", number))
		}
		assert.Len(t, brought(t, rules.ByOwner, "no", rows[:most]...).Lines, most)
		report := brought(t, rules.ByOwner, "", rows...)
		assert.Empty(t, report.Questions)
		assert.Len(t, report.Bad, len(rows))
		assert.Contains(t, report.Bad[0].Why, "多名姓名不同的人")
	}
}

// TestLaterVersion_KnowsWhoIsWho tells two people apart whose complete numbers only the version before had.
func TestLaterVersion_KnowsWhoIsWho(t *testing.T) {
	t.Parallel()
	rows := func(a, b string) []byte {
		return filled(t, rules.ByOwner, "csv", owned("1-1-101", "房号", "101", "业主姓名", "王芳", "证件号码", a),
			owned("1-1-102", "房号", "102", "业主姓名", "王芳", "证件号码", b))
	}
	o := ballot.Occasion{Counting: rules.ByOwner, Key: ballot.Secret{1}.People("CN-1")}
	first, err := ballot.ReadRoll(t.Context(), "a.csv", rows("990101197001010015", "990101198502020015"), o,
		ballot.DefaultLimits())
	require.NoError(t, err)
	masked := rows("990101********0015", "990101********0015")
	alone, err := ballot.ReadRoll(t.Context(), "a.csv", masked, o, ballot.DefaultLimits())
	require.NoError(t, err)
	assert.Len(t, built(t, byOwner(rules.ExactSet), alone.Lines...), 1, "nothing tells them apart")

	o.Current, err = ballot.CurrentLines(t.Context(), &kept{lines: stored(t, first.Lines)}, "CN-1")
	require.NoError(t, err)
	second, err := ballot.ReadRoll(t.Context(), "a.csv", masked, o, ballot.DefaultLimits())
	require.NoError(t, err)
	assert.Len(t, built(t, byOwner(rules.ExactSet), second.Lines...), 2)
	assert.Equal(t, ballot.Fingerprint(first.Lines), ballot.Fingerprint(second.Lines), "the same roll")
}

// TestResidents_AreAdultsAndOnce points out who stands there twice, and children.
func TestResidents_AreAdultsAndOnce(t *testing.T) {
	t.Parallel()
	resident := func(n int, name, id string) row {
		return row{
			"编号":   fmt.Sprintf("0101-%05d", n),
			"楼栋":   "3",
			"单元":   "1",
			"楼层":   "2",
			"房号":   "201",
			"姓名":   name,
			"证件号码": id,
		}
	}

	rows := []row{
		resident(1, "王芳", "990101197001010015"),
		resident(2, "王芳", "990101198502020015"),
		resident(3, "王　芳", "990101 19700101 0015"),
		resident(4, "童甲", "990101201605010026"),
		resident(5, "童乙", "990101200902280037"),
		resident(6, "童丙", "990101200901290053"),
	}

	bad := func(r ballot.Report) (rows []int) {
		for _, b := range r.Bad {
			rows = append(rows, b.Row)
		}
		return rows
	}

	report := brought(t, rules.ByResident, "no", rows...)
	assert.Equal(t, []int{4}, bad(report))
	require.Len(t, report.Left, 2, "children need no correction, and 18 on the day itself is old enough")
	assert.Contains(t, report.Bad[0].Why, "与第 2 行为同一人")
	assert.Contains(t, report.Left[0].Why, "按今日 2027年1月29日")
	require.Len(t, report.Questions, 1)
	assert.Contains(t, report.Questions[0].Text, "2027年2月28日")
	assert.Len(t, brought(t, rules.ByResident, "yes", rows...).Left, 1, "18 when the vote begins")
}

// TestHouseholds_AreSpokenForByAdults: a child speaks for no household.
func TestHouseholds_AreSpokenForByAdults(t *testing.T) {
	t.Parallel()
	household := func(room, name, id string) row {
		return row{"编号": "3-1-" + room, "楼栋": "3", "单元": "1", "楼层": "2", "房号": room, "户代表": name, "证件号码": id}
	}
	report := brought(t, rules.ByHousehold, "", household("201", "王芳", "990101197001010015"),
		household("202", "童甲", "990101201605010026"))
	require.Len(t, report.Bad, 1)
	require.Contains(t, report.Bad[0].Why, "未满十八周岁")
}

// TestChildrenWhoOwn vote through their guardians.
func TestChildrenWhoOwn(t *testing.T) {
	t.Parallel()
	const child, youth, mother = "990101201605010026", "990101200902280037", "990101197001010015"
	for name, c := range map[string]struct {
		change    []string
		answer    string
		questions int
		bad       bool
	}{
		"alone":                  {[]string{"证件号码", child}, "", 0, true},
		"with a guardian":        {[]string{"证件号码", child, "监护人", "王芳"}, "", 0, false},
		"18 when the vote is":    {[]string{"证件号码", youth}, "yes", 1, false},
		"17 when the vote is":    {[]string{"证件号码", youth}, "no", 1, true},
		"with the mother":        {[]string{"业主姓名", "童甲；王芳", "证件号码", child + "；" + mother}, "", 0, false},
		"chosen over the mother": {[]string{"业主姓名", "童甲；王芳", "证件号码", child + "；" + mother, "投票人", "童甲"}, "", 0, true},
		"two children":           {[]string{"业主姓名", "童甲；童乙", "证件号码", child + "；990101201605010018"}, "", 0, true},
		"not delivered":          {[]string{"证件号码", child, "已交付", "否"}, "", 0, false},
	} {
		report := brought(t, rules.ByOwner, c.answer, owned("1-1-101", append([]string{"业主姓名", "童甲"}, c.change...)...))
		assert.Len(t, report.Questions, c.questions, name)
		if !c.bad {
			assert.Empty(t, report.Bad, name)
		} else if assert.Len(t, report.Bad, 1, name) {
			assert.Equal(t, "监护人", report.Bad[0].Column, name)
		}
	}

	home := func(room, guardian string) row {
		return owned("1-1-"+room, "房号", room, "业主姓名", "童甲", "证件号码", child, "监护人", guardian)
	}
	assert.Empty(t, brought(t, rules.ByOwner, "", home("101", ""), home("102", "王芳")).Bad, "one row is enough")
}

// TestHomes_StandOnce finds a home again however it is written, for owners and households alike.
func TestHomes_StandOnce(t *testing.T) {
	t.Parallel()
	again := [][]string{
		{"01-01-0101", "01", "01", "01", "0101"},
		{"a", "1号楼", "1单元", "1层", "101室"},
		{"b", "一幢", "一单元", "", "101"},
		{"1-1-101室", "1", "1", "", ""},
	}
	for _, c := range []rules.Counting{rules.ByOwner, rules.ByHousehold} {
		for _, p := range again {
			rows := []row{
				owned("1-1-101", "房号", "101", "户代表", "甲一"),
				owned("1-1-102", "房号", "102", "户代表", "甲一"),
				owned(p[0], "楼栋", p[1], "单元", p[2], "楼层", p[3], "房号", p[4], "户代表", "乙二", "业主姓名", "乙二",
					"证件号码", "E7654321"),
			}
			report := brought(t, c, "", rows...)
			require.Len(t, report.Bad, 1, p)
			assert.Equal(t, "与第 2 行为同一处房屋", report.Bad[0].Why)
			assert.Equal(t, 4, report.Bad[0].Row)
		}
	}
}

// TestVoters_WalkTheStairs numbers heads as somebody goes who hands out letters.
func TestVoters_WalkTheStairs(t *testing.T) {
	t.Parallel()
	var lines []ballot.Line
	for _, code := range []string{"10-1-101", "2-1-101", "1-1-1201", "1-1-901", "1-1-1001", "1-1-101", "1-2-201"} {
		lines = append(lines, unit(code, "甲"+code+"/1"))
	}
	var keys []string
	for i, v := range built(t, byOwner(rules.ExactSet), lines...) {
		require.Equal(t, fmt.Sprintf("%04d", i+1), v.No)
		keys = append(keys, v.Key)
	}
	assert.Equal(t, []string{"1-1-101", "1-1-901", "1-1-1001", "1-1-1201", "1-2-201", "2-1-101", "10-1-101"}, keys)
}

// TestAnotherWayOfWriting changes no head, no area and no voter: each row is written as other people would.
func TestAnotherWayOfWriting(t *testing.T) {
	t.Parallel()
	for seed := range uint64(30) {
		random := rand.New(rand.NewPCG(seed, 7))
		pick := func(ways ...string) string { return ways[random.IntN(len(ways))] }
		number := func(id string) string {
			return pick(
				id,
				id[:6]+"********"+id[14:],
				id[:6]+" "+id[6:14]+" "+id[14:],
				"'"+id,
				id[:6]+"-"+id[6:14]+"-"+id[14:],
				"身份证"+id,
				id[:6]+"××××"+id[14:],
				id+"（本人）",
			)
		}

		called := func(name string) string {
			r := []rune(name)
			return pick(name, string(r[0])+"　"+string(r[1:]), string(r[0])+" "+string(r[1:]), " "+name)
		}

		var clean, written []row
		for i := range 40 {
			floor, room := i/2+1, fmt.Sprintf("%d%02d", i/2+1, i%2+1)
			var names, ids, otherNames, otherIDs []string
			between := pick("；", ";", "、", "，", ",", "/", "|", "\\", "\n", "，\n")

			for range 1 + random.IntN(2) {
				person := random.IntN(12)
				name := "赵钱孙李周吴郑王冯陈褚卫"[person*3:person*3+3] + pick("芳")
				id := fmt.Sprintf("990101%d0101%04d", 1950+person, person*7+10)
				if slices.Contains(names, name) {
					continue
				}
				names, ids = append(names, name), append(ids, id)
				otherNames, otherIDs = append(otherNames, called(name)), append(otherIDs, number(id))
			}

			r := owned("1-1-"+room, "楼层", fmt.Sprint(floor), "房号", room, "业主姓名", strings.Join(names, "；"), "证件号码",
				strings.Join(ids, "；"))
			clean = append(clean, r)

			written = append(written, owned(
				"1-1-"+room,
				"楼栋",
				pick("1", "01", "1号楼", "１栋", "一号楼"),
				"单元",
				pick("1", "1单元", "01"),
				"楼层",
				pick(fmt.Sprint(floor), fmt.Sprintf("%d层", floor), ""),
				"房号",
				pick(room, room+"室", "0"+room),
				"业主姓名",
				strings.Join(otherNames, between),
				"证件号码",
				strings.Join(otherIDs, between),
			))
		}

		for _, o := range []rules.RollOptions{byOwner(rules.ExactSet), byOwner(rules.AnySharedOwner)} {
			want, got := brought(t, rules.ByOwner, "", clean...), brought(t, rules.ByOwner, "", written...)
			require.Empty(t, got.Bad, seed)
			require.Empty(t, got.Questions, seed)
			require.Equal(t, heads(built(t, o, stored(t, want.Lines)...)),
				heads(built(t, o, stored(t, got.Lines)...)), seed)
		}
	}
}

// heads are voters without the ways in which their names and addresses are written.
func heads(voters []ballot.Voter) []string {
	var list []string
	for _, v := range voters {
		for i, name := range v.Names {
			v.Names[i] = identity.FoldName(name)
		}
		slices.Sort(v.Names)
		list = append(list, fmt.Sprint(v.No, v.Key, v.Units, v.Weight, v.Names, identity.FoldName(v.Speaker)))
	}
	return list
}

// earlier are lines as they were stored before people were compared by more than their texts, in the
// order of their codes.
const earlier = `{"code":"1-1-1001","building":"1","stair":"1","room":"1001","use":"residential","area":8000,"area_source":"register","owners":[{"name":"王　芳","id":"990101********0061"}],"delivered":true}
{"code":"1-1-101","building":"1","stair":"1","room":"101","use":"residential","area":8050,"area_source":"register","owners":[{"name":"王芳","id":"990101********0061"}],"delivered":true}
{"code":"1-1-201","building":"1","stair":"1","room":"201","use":"residential","area":8000,"area_source":"register","owners":[{"name":"示例-甲，示例-乙","id":"990101 19700101 0015"}],"delivered":true}
{"code":"10-1-101","building":"10","stair":"1","room":"101","use":"residential","area":9000,"area_source":"survey","owners":[{"name":"王芳","id":"990101********0061"}],"delivered":true,"contact":"1"}
{"code":"2-1-101","building":"2","stair":"1","room":"101","use":"residential","area":8000,"area_source":"register","owners":[{"name":"示例置业","id":""}],"developer":true}`

// TestEarlierRolls_CountAsBefore keeps the fingerprint, the heads and their numbers of a roll that was stored before.
func TestEarlierRolls_CountAsBefore(t *testing.T) {
	t.Parallel()
	var lines []ballot.Line
	for _, text := range strings.Split(earlier, "\n") {
		var l ballot.Line
		require.NoError(t, json.Unmarshal([]byte(text), &l))
		lines = append(lines, l)
	}

	assert.Equal(t, "8d13f74042fe80a228e35ddd8470f0b141ceabc0d1602225b271713e430ae0cf", ballot.Fingerprint(lines))
	k := &kept{poll: &ballot.Poll{Terms: ballot.Terms{Options: byOwner(rules.ExactSet)}}, lines: lines}
	_, err := conduct(k).FreezeRoll(t.Context(), "")
	require.NoError(t, err)
	slices.SortFunc(k.frozen, func(a, b ballot.Voter) int { return strings.Compare(a.No, b.No) })
	var got []string
	for _, v := range k.frozen {
		got = append(got, fmt.Sprint(v.No, " ", v.Units, v.Weight, v.Names, v.Speaker, " ", v.Address, " ", v.Masked))
	}

	assert.Equal(t, []string{
		"0001 [1-1-1001] {1 8000} [王　芳]王　芳 1号楼1单元1001室 1-1-10** 王*",
		"0002 [1-1-101 10-1-101] {1 17050} [王芳]王芳 1号楼1单元101室等2处 1-1-1**等2处 王*",
		"0003 [1-1-201] {1 8000} [示例-甲，示例-乙]示例-甲，示例-乙 1号楼1单元201室 1-1-2** 示例-甲*",
		"0004 [2-1-101] {1 8000} [示例置业]示例置业 2号楼1单元101室 2-1-1** 建设单位",
	}, got)
}
