package clitest

import (
	"encoding/json"
	"html"
	"slices"
	"strings"
	"testing"

	"github.com/gorilla/websocket"
)

func (s *Server) OpenRoomWith(t *testing.T, form string) (code, owner string) {
	t.Helper()
	key := s.Submit(t, "/en/room/open", form, "lockstep-room-")
	return strings.TrimPrefix(key.Name, "lockstep-room-"), key.Name + "=" + key.Value
}

// OpenLessonRoom returns the code of a new room and its owner's cookie.
func (s *Server) OpenLessonRoom(t *testing.T, slug string) (code, owner string) {
	t.Helper()
	return s.OpenRoomWith(t, "lesson="+slug)
}

// MergeFrame reads a room's next message, and adds its fields to frames.
func MergeFrame(t *testing.T, ws *websocket.Conn, frames *map[string]any) {
	t.Helper()
	kind, b, err := ws.ReadMessage()
	MustSucceed(t, err)
	if kind == websocket.TextMessage {
		MustSucceed(t, json.Unmarshal(b, frames))
	}
}

// RoomCommand joins a room, sends a command and merges all frames up to its reply.
func (s *Server) RoomCommand(t *testing.T, code, cookie, command string) (frames map[string]any) {
	t.Helper()
	ws := s.DialSocket(t, "room/"+code+"/ws", cookie)
	defer ws.Close()
	MustSucceed(t, ws.WriteMessage(websocket.TextMessage, []byte(command)))
	var snapshot any
	for frames["ack"] == nil && frames["no"] == nil {
		MergeFrame(t, ws, &frames)
		if snapshot == nil {
			snapshot = frames["room"]
		}
	}
	frames["room"] = snapshot
	return frames
}

// RoomState returns what a page learns when it connects, once it has the named fields.
func (s *Server) RoomState(t *testing.T, path, cookie string, names ...string) (frames map[string]any) {
	ws := s.DialSocket(t, path, cookie)
	defer ws.Close()
	for slices.ContainsFunc(names, func(name string) bool { return frames[name] == nil }) {
		MergeFrame(t, ws, &frames)
	}
	return frames
}

func (s *Server) PresenterState(t *testing.T, code, cookie string) map[string]any {
	return s.RoomState(t, "room/"+code+"/ws?lang=en&role=drive", cookie, "room", "own")
}

// OmittedSlides returns the slides that a room has unticked, by names without their marks.
func (s *Server) OmittedSlides(t *testing.T, code, cookie string) map[string]bool {
	omitted := make(map[string]bool)
	for name, ticked := range s.PresenterState(t, code, cookie)["room"].(map[string]any)["screen"].(map[string]any)["chosen"].(map[string]any) {
		name, _, _ = strings.Cut(name, "@")
		omitted[name] = !ticked.(bool)
	}
	return omitted
}

func (s *Server) PresenterPage(t *testing.T, code, cookie string) string {
	return html.UnescapeString(s.Expect(t, 200, "/en/room/"+code+"/drive", cookie, ""))
}
