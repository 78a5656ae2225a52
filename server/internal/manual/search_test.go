package manual

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func TestSearch(t *testing.T) {
	long := strings.Repeat("İstanbul ", 40) + "needle" + strings.Repeat(" after", 40)
	pages, err := Load(fstest.MapFS{
		indexFile: {Data: []byte("# Manual\n\nA [proxy](hosting.md).\n\n- It has a\n  port.\n")},
		"hosting.md": {Data: []byte("# Hosting\n\n## Flags\n\n| Flag | Meaning |\n| --- | --- |\n| `--port` | The proxy's <port> |\n\n" +
			"## A `proxy`\n\nIt forwards.\n\n```sh\nfirst\nserve --PORT 80\n```\n\n## Long\n\n" + long + "\n")},
	})
	if err != nil {
		t.Fatal(err)
	}
	sections, err := Sections(pages)
	if err != nil {
		t.Fatal(err)
	}
	for query, want := range map[string][]string{
		"Port PROXY":     {"./hosting#a-proxy serve --PORT 80", "./hosting#flags --port · The proxy's", "./#manual A proxy."},
		"port":           {"./#manual It has a port.", "./hosting#flags --port · The proxy's", "./hosting#a-proxy serve --PORT 80"},
		"needle":         {"./hosting#long …" + strings.Repeat("İstanbul ", 6) + "needle" + strings.Repeat(" after", 22) + "…"},
		"forwards flags": nil, // they are in different sections
		"code":           nil, // a tag is not text
		"":               nil,
	} {
		var got []string
		for _, hit := range Search(sections, query) {
			got = append(got, hit.Address+" "+hit.Excerpt)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%q finds\n%q, want\n%q", query, got, want)
		}
	}
}
