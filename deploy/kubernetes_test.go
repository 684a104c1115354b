package deploy_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"gongzhi/test/need"
)

// manifests are the documents of deploy/kubernetes by kind and name.
func manifests(t *testing.T) map[string]any {
	files, err := filepath.Glob("kubernetes/*.yaml")
	require.NoError(t, err)
	all := map[string]any{}
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		for one := range strings.SplitSeq(string(text), "\n---\n") {
			var doc any
			require.NoError(t, yaml.Unmarshal([]byte(one), &doc))
			all[fmt.Sprint(at(doc, "kind"), "/", at(doc, "metadata.name"))] = doc
		}
	}
	return all
}

// at follows a path; of a list it takes the first.
func at(v any, path string) any {
	for step := range strings.SplitSeq(path, ".") {
		if list, ok := v.([]any); ok {
			v = list[0]
		}
		object, _ := v.(map[string]any)
		v = object[step]
	}
	return v
}

func TestManifestsFitTheAPI(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("../bin/tools/kubernetes.json")
	if os.IsNotExist(err) {
		need.Missing(t, "the schema of Kubernetes is missing: fetch it with: make bin/tools/kubernetes.json")
	}
	require.NoError(t, err)

	var api struct{ Definitions map[string]any }
	require.NoError(t, json.Unmarshal(text, &api))
	for _, d := range api.Definitions { // as the API server reads it
		if d := d.(map[string]any); d["properties"] != nil {
			d["additionalProperties"] = false
		} else if d["format"] == "int-or-string" {
			d["type"] = []any{"string", "integer"}
		}
	}
	c := jsonschema.NewCompiler()
	require.NoError(t, c.AddResource("api", map[string]any{"definitions": api.Definitions}))
	for name, doc := range manifests(t) {
		group := strings.ReplaceAll(at(doc, "apiVersion").(string), "/", ".")
		if group == "v1" {
			group = "core.v1"
		}
		schema := c.MustCompile(fmt.Sprint("api#/definitions/io.k8s.api.", group, ".", at(doc, "kind")))
		require.NoError(t, schema.Validate(doc), name)
		at(doc, "metadata").(map[string]any)["lables"] = nil
		require.ErrorContains(t, schema.Validate(doc), "lables", name)
	}
}

// TestManifestsAgreeWithCompose; that both name only what the programs' help has is held in test/system/released.
func TestManifestsAgreeWithCompose(t *testing.T) {
	t.Parallel()
	all, services := manifests(t), load(t, composeFile).Services
	env := at(all["ConfigMap/gongzhi"], "data")
	for name, kind := range map[string]string{"server": "Deployment", "worker": "Deployment", "migrate": "Job"} {
		pod, service := at(all[kind+"/gongzhi-"+name], "spec.template"), services[name]
		container := at(pod, "spec.containers")
		require.Equal(t, fmt.Sprint(service.Image, service.Command),
			fmt.Sprint(at(container, "image"), at(container, "command")))
		for key, value := range service.Environment {
			if deref(value) != "" && key != "GONGZHI_PLAIN_HTTP" && key != "SSL_CERT_DIR" { // both concern only Compose
				require.Equal(t, *value, at(env, key), key)
			}
		}

		require.NotNil(t, at(container, "resources.limits.memory"), name)
		if kind == "Job" {
			continue
		}

		require.Equal(t, at(container, "ports.name"), at(container, "readinessProbe.httpGet.port"))
		require.Regexp(t,
			fmt.Sprint("/", at(container, "ports.containerPort"), " .*GET ",
				at(container, "readinessProbe.httpGet.path")),
			service.HealthCheck.Test,
		)
		require.Equal(t, "/healthz", at(container, "livenessProbe.httpGet.path"),
			"a database that is away restarts nobody")
		for _, of := range []string{kind, "PodDisruptionBudget"} {
			require.Equal(t, at(pod, "metadata.labels"), at(all[of+"/gongzhi-"+name], "spec.selector.matchLabels"))
		}
	}

	require.Equal(t, at(all["Deployment/gongzhi-server"], "spec.template.metadata.labels"),
		at(all["Service/gongzhi"], "spec.selector"))
}
