package polls_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/document/docx"
	"gongzhi/internal/document/markup"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

const withSheets = "&filter=sheets%3Dtrue"

// printedPapers returns the text of each section of the letters' Word file. A section starts a page.
func printedPapers(w *pollstest.Voting, query string) (texts []string) {
	w.T.Helper()
	r := w.As("director").Do(http.MethodGet, "/documents/poll.letters/docx?case="+servertest.PollNumber+query, nil)
	require.Equal(w.T, http.StatusOK, r.Code, r.Body.String())
	file, err := docx.Open(r.Body.Bytes())
	require.NoError(w.T, err)

	for _, s := range file.Sections {
		texts = append(texts, strings.TrimSpace(docx.Text(s.Body)))
	}
	return texts
}

func TestEachLetterIsFollowedByItsBallot(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	papers := printedPapers(w, withSheets)
	require.Len(t, papers, 24)
	require.Contains(t, papers[4], codeOf(w, "0003"))
	require.Contains(t, papers[5], "第 0003 号")
	require.Contains(t, papers[23], "1号楼1201室")

	board := servertest.Read[polls.Board](t, w.As("director").Do(http.MethodGet, pollPath, nil))
	require.Len(t, board.Letters, 1)
	require.EqualValues(t, 12, board.Letters[0].Letters)
	require.Len(t, board.Readings, 2)
	require.ElementsMatch(t, []string{"打印表决通知信", "打印表决票"}, []string{board.Readings[0].What, board.Readings[1].What})

	const third = "&filter=voter%3D0003"
	require.Equal(t, strings.TrimSpace(printedText(w, "director", "letters", third)), papers[4])
	require.Equal(t, strings.TrimSpace(printedText(w, "director", "sheets", third)), papers[5])
	require.Len(t, printedPapers(w, ""), 1, "without the filter, the letters come alone")
}

func TestBlankPagesKeepLetterAndBallotApart(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	const duplex = withSheets + "&filter=duplex%3Dtrue"
	papers := printedPapers(w, duplex)
	require.Len(t, papers, 47)
	for i, text := range papers {
		require.Equal(t, i%2 == 1, text == "", i)
	}
	require.Equal(t, 47, strings.Count(printed(w, "director", "letters", duplex).Body.String(), "<section"))
}

func TestPairedPapersUseTheTemplatesOfTheDistrict(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	own, err := markup.Compile("{{#各项 分页}}\n本区票样 {{票号}} {{谁看得到选择}}\n{{/各项}}")
	require.NoError(t, err)
	r := w.As("admin").Roll("/districts/XW/document-templates/poll.sheets", "票.docx", own.Bytes(), nil)
	require.Equal(t, http.StatusOK, r.Code, r.Body.String())
	w.Later(time.Minute)

	papers := printedPapers(w, withSheets+"&filter=voter%3D0012")
	require.Len(t, papers, 2)
	require.Contains(t, papers[0], codeOf(w, "0012"))
	require.Contains(t, papers[1], "本区票样 0012")
}

func TestPairedPapersAreRefusedLikeLetters(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	require.Equal(t, http.StatusForbidden, printed(w, "auditor", "letters", withSheets).Code)
	servertest.RefusedWith(
		t,
		printed(pollstest.Preparing(t), "director", "letters", withSheets),
		409,
		"document.not_yet",
	)
	for _, no := range []string{"0", "13", "x"} {
		servertest.RefusedWith(t, printed(w, "director", "letters", "&filter=voter%3D"+no), 404, "document.not_found")
	}
}
