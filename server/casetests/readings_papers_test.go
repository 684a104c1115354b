package casetests

import (
	"bytes"
	"context"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/internal/document"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/servertest"
)

const (
	approvalPage = "/documents/approval/html?case=" + servertest.SampleNumber
	approvalWord = "/documents/approval/docx?case=" + servertest.SampleNumber
)

func TestTheAuditorFindsWhoHasTakenAPaper(t *testing.T) {
	t.Parallel()
	w := withPhoneForReview(t, formOfPhone)
	for _, path := range []string{samplePath, samplePath + "/documents"} {
		mustGet(t, w.As("operator"), path)
	}
	require.Empty(t, listActs(t, w, "kind=reading"), "a list of papers is no paper")

	for _, path := range []string{approvalPage, approvalWord} {
		mustGet(t, w.As("operator"), path)
	}
	mustGet(t, w.As("clerk"), approvalWord)
	require.Equal(t, []string{"operator 打印或下载文书", "clerk 查看保密字段", "clerk 打印或下载文书"},
		listActs(t, w, "case="+servertest.SampleNumber))

	workbook := mustGet(t, w.As("auditor"), "/deeds.xlsx?kind=reading&person=operator")
	book, err := excelize.OpenReader(bytes.NewBufferString(workbook))
	require.NoError(t, err)
	rows, err := book.GetRows("操作日志")
	require.NoError(t, err)
	require.Contains(t, rows[len(rows)-1], "operator")
}

func TestOnlyAPaperWithoutPrivateValuesComesUnrecorded(t *testing.T) {
	t.Parallel()
	w := withPhoneForReview(t, formOfPhone)
	clerk, operator := w.As("clerk"), w.As("operator")
	mustGet(t, clerk, samplePath)
	storetest.RefuseWrites(t, w.Store)

	require.NotContains(t, mustGet(t, operator, approvalPage), privatePhone)
	refusal := clerk.Do(http.MethodGet, approvalPage, nil)
	servertest.RefusedWith(t, refusal, http.StatusServiceUnavailable, "server.read_only")
}

func TestACaseWithoutAPaperInTheFileHasNoReading(t *testing.T) {
	t.Parallel()
	w := withPhoneForReview(t, formOfPhone)
	other := servertest.SampleCase()
	other.Form = formOfPhone
	withoutPaper := w.FileCase(other)

	type slip struct {
		Title string `doc:"标题" help:"办件的标题"`
	}
	w.App.Cases.DocumentKinds = []document.Kind{document.Define(document.Spec[slip]{
		Key:      "approval",
		Title:    "便条",
		Template: "便条",
		List: func(_ context.Context, c document.Case) ([]document.Document[slip], error) {
			if c.Number == withoutPaper {
				return nil, nil
			}
			data := func(context.Context) (slip, error) { return slip{}, nil }
			return []document.Document[slip]{{At: w.Now, Data: data}}, nil
		},
	})}

	mustGet(t, w.As("clerk"), approvalPage+","+withoutPaper)
	require.Equal(t, []string{"clerk 查看保密字段", "clerk 打印或下载文书"},
		listActs(t, w, "case="+servertest.SampleNumber))
	require.Empty(t, listActs(t, w, "case="+withoutPaper))
}

func TestAnApprovalFormSaysThatPrivateContentIsLeftOut(t *testing.T) {
	t.Parallel()
	w := withPhoneForReview(t, formOfPhone)
	reduced, whole := mustGet(t, w.As("operator"), approvalPage), mustGet(t, w.As("clerk"), approvalPage)

	for _, words := range []string{"本表不含打印人无权查看的保密字段", "无可列出的附件"} {
		require.Contains(t, reduced, words)
		require.NotContains(t, whole, words)
	}
}

func TestTheRequestLogNamesTheCasesOfAPaper(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	clerk := w.As("clerk")
	w.Log.Reset()

	clerk.Do(http.MethodGet, approvalWord+",XW-ZR-2026-999,"+privatePhone, nil)
	require.Contains(t, w.Log.String(), servertest.SampleNumber+",XW-ZR-2026-999")
	require.NotContains(t, w.Log.String(), privatePhone)
}
