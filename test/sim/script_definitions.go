package sim

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/server/definitions"
)

// ExpandStages gives each stage of a file the usual texts, and opens its list of answers with one that consents.
func ExpandStages(file string) string {
	return strings.ReplaceAll(file, "USUAL",
		"does: 办理, undated: 随时, basis: {text: 本区设定, tag: D}, answers: [{answer: agree, label: 同意}")
}

// AgreeAt agrees at each of some stages in turn.
func AgreeAt(c *Case, stages ...string) {
	for _, stage := range stages {
		SendAnswer(c, stage, procedure.Agree, Reply{}).Must()
	}
}

// PublishFile imports a definition from its YAML text, and publishes it.
func PublishFile(t *testing.T, w *World, file string) (v definitions.DefinitionView) {
	t.Helper()
	w.Admin.Post("/definitions", Object{"file": file}).Into(&v)
	var proof definitions.DefinitionProof
	w.Admin.Post("/definitions/"+string(v.Kind)+"/proof", Object{"definition": v.Definition}).Into(&proof)
	require.Empty(t, proof.Flaws)
	require.True(t, w.Publish(v))
	return v
}
