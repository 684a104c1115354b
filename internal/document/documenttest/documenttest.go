// Package documenttest fills built-in templates in tests.
package documenttest

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/document"
	"gongzhi/internal/document/docx"
	"gongzhi/internal/document/fill"
)

// Check asserts that every placeholder of some kinds is explained, and that their built-in templates can be printed by
// a browser and give the same document after a download and an upload.
func Check(t testing.TB, kinds ...document.Kind) {
	t.Helper()
	for _, k := range kinds {
		own, _, err := k.Placeholders()
		require.NoError(t, err, k.Key)
		requireHelpTexts(t, k.Key, own)
		builtin, err := k.Builtin()
		require.NoError(t, err)
		accepted, err := k.Accept(builtin)
		require.NoError(t, err, k.Key)
		want := Text(t, k, k.Sample)
		require.NotEmpty(t, want, k.Key)
		require.Equal(t, want, TextOf(t, Fill(t, k, accepted.Content, k.Sample).Word()), k.Key)
		require.Empty(t, slices.Concat(accepted.Limits, accepted.Notes), k.Key)
		if k.RedHeadText != "" {
			redHead, err := k.RedHead()
			require.NoError(t, err)
			accepted, err := k.Accept(redHead)
			require.NoError(t, err, k.Key)
			require.Empty(t, slices.Concat(accepted.Limits, accepted.Notes), k.Key)
		}
	}
}

func requireHelpTexts(t testing.TB, key string, fields []*fill.Field) {
	t.Helper()
	for _, f := range fields {
		require.NotEmpty(t, f.Help, "%s: %s has no help", key, f.Name)
		requireHelpTexts(t, key, f.Fields)
	}
}

// Fill fills a template; nil is the built-in one. The case is XW-0001, and the day 22 November 2026.
func Fill(t testing.TB, k document.Kind, template []byte, data any) *document.File {
	t.Helper()
	opened, err := k.Open(template)
	require.NoError(t, err, k.Key)
	file := &document.File{Title: k.Title}
	file.Add(opened, document.Head{Number: "XW-0001", Day: time.Date(2026, 11, 22, 12, 0, 0, 0, calendar.Zone)}, data)
	return file
}

// Word returns the built-in template filled with data.
func Word(t testing.TB, k document.Kind, data any) []byte {
	t.Helper()
	return Fill(t, k, nil, data).Word()
}

// Text returns the plain text of the built-in template filled with data.
func Text(t testing.TB, k document.Kind, data any) string {
	t.Helper()
	return TextOf(t, Word(t, k, data))
}

// TextOf returns the text of a Word file without headers and footers: a line for each paragraph, and one for each row
// with its cells joined by " | ". It has the size limits of an upload.
func TextOf(t testing.TB, word []byte) string {
	t.Helper()
	file, err := docx.Open(word)
	require.NoError(t, err)
	var texts []string
	for _, s := range file.Sections {
		texts = append(texts, strings.TrimRight(docx.Text(s.Body), "\n"))
	}
	return strings.Join(texts, "\n")
}
