package records

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/spreadsheet"
)

// scriptTables is the folder of the tables that the commands import.
const scriptTables = "../../../test/tables/testdata/scripts/"

// installDistrict returns a function that runs a command on a district with one street and one community.
func installDistrict(t *testing.T) func(args string) (string, error) {
	t.Helper()
	_, run := installation(t)
	paths := strings.NewReplacer("~/", scriptTables, "PASSWORDS", filepath.Join(t.TempDir(), "passwords"))
	command := func(args string) (string, error) { return run("", strings.Fields(paths.Replace(args))...) }

	for _, args := range []string{
		"migrate",
		"unit add XW 星梧区 district",
		"unit add XW-01 南屏街道 street XW",
		"unit add 0101 槐荫社区 community XW-01",
	} {
		_, err := command(args)
		require.NoError(t, err, args)
	}

	return command
}

func TestThePrintedFormOfAnAnswerIsAccepted(t *testing.T) {
	t.Parallel()
	run := installDistrict(t)
	const command = "staff import ~/staff-two-questions.csv "

	said, err := run(command)
	require.ErrorContains(t, err, "有 2 处待确认")
	printed := regexp.MustCompile(`不列入  (--answer \w+=)none`).FindAllStringSubmatch(said, -1)
	require.Len(t, printed, 2, said)

	said, err = run(command + printed[0][1] + "keep " + printed[1][1] + "none --yes --passwords PASSWORDS")
	require.NoError(t, err)
	require.Contains(t, said, "李秀兰 不列入")
	require.NotContains(t, said, "王建国 不列入")
	require.Contains(t, said, "已导入")

	_, err = run(command + printed[1][1] + "2")
	require.ErrorContains(t, err, "无“2”选项")
}

func TestTheCommandWarnsBeforeItRemovesMostOfAList(t *testing.T) {
	t.Parallel()
	run := installDistrict(t)
	_, err := run("list import ~/list-unused.csv --yes")
	require.NoError(t, err)

	said, err := run("list import ~/list-relief.csv --yes")
	require.NoError(t, err)
	require.Regexp(t, `(?s)协助清单现有的 2 项，导入后全部移出.*已公布`, said)
}

func TestAnAnswerWithoutAQuestionIsPointedOut(t *testing.T) {
	t.Parallel()
	answers := answerFlag{}
	require.NoError(t, answers.Set("asked=new:a b,c,mistyped=a b"))

	var warnings strings.Builder
	asked := spreadsheet.Question{ID: "asked", Choices: []spreadsheet.Choice{{Value: "new:a b,c"}}}
	require.NoError(t, answers.checkIDs(&warnings, spreadsheet.Summary{Questions: []spreadsheet.Question{asked}}))
	require.Equal(t, "--answer 'mistyped=a b'：这次读表没有这一问，请核对结果。\n", warnings.String())
}

func TestAMalformedAnswerIsRefused(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"", "keep", "1=2", "a1=2", "asked="} {
		require.Error(t, answerFlag{}.Set(text), text)
	}
}
