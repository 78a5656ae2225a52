//go:build browser

package browsertest

import "testing"

func TestEditorRunsAClusterClient(t *testing.T) {
	t.Parallel()
	p := editorPage{open(t, serve(t).address+"en/code", screen{width: 1366, height: 768, reducedMotion: true})}
	p.waitEditorReady()
	p.run(`import Redis from "ioredis";
import { work } from "lockstep";
const redis = new Redis.Cluster([{ host: "redis", port: 7000 }]);
if (await redis.set("lock:{42}", "token", "PX", 30000, "NX")) await work();
await redis.quit();`)
	p.waitText("#program-output", "Redis Cluster of three primaries")
	p.wait(`document.getElementById("stage").innerHTML.includes("n3") && !document.getElementById("program-problem").textContent`)
}
