package polls_test

import (
	"archive/zip"
	"bytes"
	"encoding/base64"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/archive"
	"gongzhi/internal/document"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

// printed asks for a printout of the sample poll as a page.
func printed(w *pollstest.Voting, login, kind, query string) *httptest.ResponseRecorder {
	return w.As(login).Do(http.MethodGet, "/documents/poll."+kind+"/html?case="+servertest.PollNumber+query, nil)
}

// printedText returns the text of a printout's Word file.
func printedText(w *pollstest.Voting, login, kind, query string) string {
	w.T.Helper()
	r := w.As(login).Do(http.MethodGet, "/documents/poll."+kind+"/docx?case="+servertest.PollNumber+query, nil)
	require.Equal(w.T, http.StatusOK, r.Code, r.Body.String())
	return documenttest.TextOf(w.T, r.Body.Bytes())
}

func TestPrintoutTemplates(t *testing.T) {
	t.Parallel()
	documenttest.Check(t, pollstest.NewVoting(t).API.Module().Documents...)
}

func TestLettersAsDocument(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	page := printed(w, "director", "letters", "")
	require.Equal(t, "no-store", page.Header().Get("Cache-Control"))
	code, err := document.QRCode("https://vote.example/v#"+codeOf(w, "0003"), 0)
	require.NoError(t, err)
	require.Contains(t, page.Body.String(), base64.StdEncoding.EncodeToString(code.PNG))

	text := printedText(w, "director", "letters", "&filter=silent%3Dtrue")
	require.NotContains(t, text, codeOf(w, "0001"), "this household has voted")
	third, _, _ := strings.Cut(text, "第 0004 号")
	for _, shown := range []string{
		"第 0003 号",
		"示例-业主03",
		codeOf(w, "0003"),
		"https://vote.example/v\n",
		"查看您的表决意见",
		"截止前可更改",
	} {
		require.Contains(t, third, shown)
	}
	require.NotContains(t, third, "合计一票")

	board := servertest.Read[polls.Board](t, w.As("director").Do(http.MethodGet, pollPath, nil))
	require.Len(t, board.Letters, 2)
	require.True(t, board.Letters[0].Silent)
	require.Equal(t, int64(10), board.Letters[0].Letters)
	require.Equal(t, "0003", board.Letters[0].First)
	require.Equal(t, "打印表决通知信", board.Readings[0].What)
	servertest.RefusedWith(t, printed(w, "director", "letters", "&filter=building%3D9"), 409, "poll.nobody")
}

func TestLetterIndentsEveryLineOfTheCostAlike(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t, func(terms *ballot.Terms) { terms.Effect = "总价：96 万元\n业主分摊：56 万元" })
	word := w.As("director").Do(http.MethodGet,
		"/documents/poll.letters/docx?case="+servertest.PollNumber, nil).Body.Bytes()
	parts, err := zip.NewReader(bytes.NewReader(word), int64(len(word)))
	require.NoError(t, err)
	body, err := fs.ReadFile(parts, "word/document.xml")
	require.NoError(t, err)
	before, _, found := strings.Cut(string(body), "总价：")
	require.True(t, found)
	format := before[strings.LastIndex(before, "<w:pPr"):]
	require.Contains(t, format, "w:left=")
	require.NotContains(t, format, "w:firstLine")
}

// TestPrintoutsFollowTheRoutes: a printout is for those who may call the route with the same data.
func TestPrintoutsFollowTheRoutes(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	answers := map[int]bool{}
	for _, login := range []string{
		"director", "street", "witness", "auditor", "operator", "admin", "clerk", "stranger",
	} {
		c := w.As(login)
		want := c.Do(http.MethodPost, pollPath+"/letters", `{}`).Code
		answers[want] = true
		require.Equal(t, want, printed(w, login, "letters", "").Code, login)
		require.Equal(t, c.Do(http.MethodGet, pollPath+"/sheets/print", nil).Code,
			printed(w, login, "sheets", "").Code, login)
		require.Equal(t, c.Do(http.MethodGet, pollPath+"/voters", nil).Code,
			printed(w, login, "visits", "").Code, login)
	}
	require.Equal(t, map[int]bool{200: true, 403: true, 404: true}, answers)

	servertest.RefusedWith(t, printed(pollstest.Preparing(t), "director", "letters", ""), 409, "document.not_yet")
	servertest.RefusedWith(t, printed(pollstest.Elsewhere(t), "director", "letters", ""), 404, "document.not_found")
	servertest.RefusedWith(t, printed(w, "director", "tally", ""), 409, "document.not_yet")
	w.Counted()
	servertest.RefusedWith(t, printed(w, "director", "letters", ""), 409, "document.used")
}

func TestArchiveHasNoPrintout(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	r := w.As("director").Do(http.MethodPost, "/cases/"+servertest.PollNumber+"/archive.zip", `{}`)
	require.Equal(t, http.StatusOK, r.Code, r.Body.String())
	a, err := archive.Open(bytes.NewReader(r.Body.Bytes()), int64(r.Body.Len()), "")
	require.NoError(t, err)
	require.NotEmpty(t, a.Attachments, "control: other documents are there")
	for name, open := range a.Attachments {
		file, err := open()
		require.NoError(t, err)
		word, err := io.ReadAll(file)
		require.NoError(t, err)
		require.NotContains(t, documenttest.TextOf(t, word), "示例-业主03", name)
	}
}

func TestSheetsAndVisits(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	sheets := printedText(w, "director", "sheets", "")
	require.Equal(t, 12, strings.Count(sheets, "□ 同意 | □ 不同意 | □ 弃权"))
	require.Contains(t, sheets, "专有部分面积 | 80.00 平方米")
	require.Contains(t, sheets, "受托人签名")
	require.Contains(t, sheets, "本次为记名表决")
	require.NotContains(t, sheets, "交回地点", "the form names none")
	visits := printedText(w, "auditor", "visits", "&filter=silent%3Dtrue")
	require.Contains(t, visits, "1 号楼（10 票）")
	require.NotContains(t, visits, "示例-业主01")
	require.Contains(t, printedText(w, "auditor", "visits", "&filter=text%3D1201"), "1 号楼（1 票）")
	require.NotContains(t, sheets+visits, codeOf(w, "0003"))
}

// TestLargeRollIsPrintedInBatches: every voter is in exactly one batch.
func TestLargeRollIsPrintedInBatches(t *testing.T) {
	t.Parallel()
	w := pollstest.NewVoting(t)
	w.Prepare()
	file := []byte("编号,楼栋,用途,建筑面积（平方米）,面积来源,业主姓名,证件号码\n")
	for i := range 2003 {
		file = fmt.Appendf(file, "%d-%d,%[1]d,住宅,80.00,登记簿,示例-业主%[2]d,990101********%04[2]d\n", i/1000+1, i+1)
	}

	servertest.Read[ballot.RollVersion](t,
		w.As("director").Roll(pollPath+"/roll", "清册.csv", file, map[string]string{"accept": "true"}))
	w.Freeze()
	w.Begin()
	list := w.As("director").Do(http.MethodGet, "/cases/"+servertest.PollNumber+"/documents", nil).Body.String()
	require.Contains(t, list, "表决通知信（2001 至 2003 号）")

	number := regexp.MustCompile(`>(\d{4})</span></p>`)
	for query, want := range map[string][]any{
		"&id=1":                     {2000, "0001", "2000"},
		"&id=2":                     {3, "2001", "2003"},
		"&id=1&filter=building%3D3": {3, "2001", "2003"},
	} {
		page := printed(w, "director", "visits", query).Body.String()
		found := number.FindAllStringSubmatch(page, -1)
		require.NotEmpty(t, found, page)
		require.Equal(t, want, []any{len(found), found[0][1], found[len(found)-1][1]}, query)
	}

	require.Equal(t, 3, strings.Count(printed(w, "director", "letters", "&id=2").Body.String(), "data:image/png"))
}

func TestTallySheetWithholdsAreas(t *testing.T) {
	t.Parallel()
	w := voted(withRoll(t, []int64{5_011, 6_022, 7_033, 8_044, 9_055}, withholding), 5, 0)
	full, public := printedText(w, "director", "tally", ""), printedText(w, "operator", "tally", "")
	for _, shown := range []string{
		"不同意 | 1 | 50.11 | 20.00% / 14.24%", "请勿张贴", "途径：网上 5 张，纸质 0 张，入户 0 张。", "不少于 2/3 | 达到", "结论：通过",
	} {
		require.Contains(t, full, shown)
	}
	require.Contains(t, public, "收回有效票 | 5 | 351.65 |")
	require.Contains(t, public, "不同意 | 1 | 不公布 | 20.00%\n")
	for _, hidden := range []string{"50.11", "301.54", "请勿张贴"} {
		require.NotContains(t, public, hidden)
	}
}
