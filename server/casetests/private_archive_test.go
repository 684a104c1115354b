package casetests

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"io"
	"io/fs"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/archive"
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

// withPrivateUploads returns a world whose case has one public attachment, and these in a private field.
func withPrivateUploads(t *testing.T, ids ...string) *servertest.World {
	w := servertest.New(t, servertest.WithForm(`{}`))
	w.Kind.Schema = []byte(`{"type":"object","properties":{"proofs":{"title":"疾病证明"}}}`)
	w.Kind.UI = []byte(`{"only":{"proofs":["file"]}}`)

	answer := servertest.NewCommand("clerk", servertest.SampleNumber)
	answer.ID = "answer-with-uploads"
	answer.Fields, _ = json.Marshal(map[string][]string{"proofs": ids})
	for _, id := range ids {
		answer.Papers = append(answer.Papers, procedure.Paper{ID: id, Field: "proofs"})
	}
	answer.Files = append(ids, "public")
	for _, id := range answer.Files {
		w.Uploads(id, "image/jpeg", "clerk")
	}

	w.RecordCommand(answer, procedure.TaskAnswered, procedure.Answered{Task: w.TaskID, Label: "提交"})
	return w
}

func exportedArchive(t *testing.T, w *servertest.World, options string) *archive.Archive {
	r := w.As("auditor").Do(http.MethodPost, samplePath+"/archive.zip", options)
	file := servertest.Expect(t, http.StatusOK, r).Body.Bytes()
	a, err := archive.Open(bytes.NewReader(file), int64(len(file)), "")
	require.NoError(t, err)
	return a
}

func TestARedactedArchiveDoesNotDifferByPrivateUploads(t *testing.T) {
	t.Parallel()
	want := exportedArchive(t, withPrivateUploads(t), `{"black_out":true}`)
	got := exportedArchive(t, withPrivateUploads(t, "first", "second"), `{"black_out":true}`)

	require.Equal(t, want.RemovedAttachments(), got.RemovedAttachments())
	require.Contains(t, got.RemovedAttachments(), archive.Papers+"001.jpg")
	require.Len(t, got.Texts, len(want.Texts))
	for name, text := range want.Texts {
		require.Equal(t, string(text), string(got.Texts[name]), name)
	}
}

func TestAFullArchiveHasPrivateUploadsWithTheirNames(t *testing.T) {
	t.Parallel()
	r, err := exportedArchive(t, withPrivateUploads(t, "first", "second"), `{}`).Attachments[archive.PrivatePapers]()
	require.NoError(t, err)
	packed, err := io.ReadAll(r)
	require.NoError(t, err)
	files, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	require.NoError(t, err)

	require.Len(t, files.File, 3)
	for name, want := range map[string]string{"001 票.jpg": "内容", "002 票.jpg": "内容", "目录.txt": "「疾病证明」"} {
		content, err := fs.ReadFile(files, name)
		require.NoError(t, err)
		require.Contains(t, string(content), want)
	}
}

// A redacted archive names a corrected field because the case's page does so for every reader.
func TestEveryReaderSeesWhichPrivateFieldWasCorrected(t *testing.T) {
	t.Parallel()
	w := withPrivateUploads(t)
	proposal := servertest.NewCommand("clerk", servertest.SampleNumber)
	proposal.Fields = json.RawMessage(`{"proofs":["secret"]}`)
	w.RecordCommand(proposal, procedure.CorrectionProposed,
		procedure.CorrectedFields{Fields: []string{"proofs"}, Titles: []string{"疾病证明"}, Since: 1})

	events := servertest.Expect(t, http.StatusOK, w.As("member").Do(http.MethodGet, samplePath+"/events", nil))
	require.Regexp(t, `"text":"[^"]*「疾病证明」`, events.Body.String())
	require.NotContains(t, events.Body.String(), "secret")
}
