#!/usr/bin/env bash
# Usage: assembly/set-project-details.sh
#
# Asks for the project's URLs, developers and security contact, and writes them into the POMs, SECURITY.md and the Debian control file.
# Run it once, before the first publication. See RELEASING.md.

# The comment above is the help text.
case "$#:${1:-}" in
  0:) ;;
  *:-h | *:--help) exec sed -n -e '1d' -e '/^#/!q' -e 's/^# \{0,1\}//p' "${BASH_SOURCE[0]}" ;;
  *)
    echo "This script takes no arguments. See --help." >&2
    exit 2
    ;;
esac

set -euo pipefail
cd "$(dirname "$0")/.."

refuse() {
  echo "$1" >&2
  exit 2
}

# Prints the answer to a question. Arguments: the question, and a regular expression for the answer.
ask() {
  local answer
  printf '%s: ' "$1" >&2
  read -r answer || refuse "The input has ended. No file was changed."
  [[ "$answer" =~ $2 ]] || refuse "\"$answer\" is not a valid answer. No file was changed."
  printf '%s\n' "$answer"
}

xml() {
  printf '%s\n' "$1" | sed -e 's/&/\&amp;/g' -e 's/</\&lt;/g' -e 's/>/\&gt;/g'
}

# Edits a file with an awk program, which gets a text in the variable "text". Arguments: the file, the text, the program.
edit() {
  local content
  content="$(TEXT="$2" awk 'BEGIN { text = ENVIRON["TEXT"] } '"$3" "$1")"
  printf '%s\n' "$content" > "$1"
}

! grep -q '<developers>' pom.xml || refuse "pom.xml already has the project's details. To change them, edit the files."

link='https?://[^[:space:]<>]+'
email='[^[:space:]<>@]+@[^[:space:]<>@]+'
person="([^<>]+) <($email)>"
url="$(ask "URL of the project" "^$link$")"
git_url="$(ask "HTTPS URL of its git repository" "^$link$")"
maintainer="$(ask "First developer, who also maintains the Debian package, as NAME <EMAIL>" "^$person$")"
developers=""
developer="$maintainer"
while [[ "$developer" =~ $person ]]; do
  developers+="
        <developer>
            <name>$(xml "${BASH_REMATCH[1]}")</name>
            <email>$(xml "${BASH_REMATCH[2]}")</email>
        </developer>"
  developer="$(ask "Next developer, or an empty line" "^($person)?$")"
done
contact="$(ask "Email address or URL for vulnerability reports" "^($link|$email)$")"

# By default, Maven appends the name of each module to the URLs that it inherits.
details="    <url>$(xml "$url")</url>
    <developers>$developers
    </developers>
    <scm child.scm.connection.inherit.append.path=\"false\" child.scm.url.inherit.append.path=\"false\">
        <connection>scm:git:$(xml "$git_url")</connection>
        <url>$(xml "$git_url")</url>
    </scm>"
licenses="$(sed -n '/<licenses>/,/<\/licenses>/p' pom.xml)"
for pom in pom.xml modules/api/bom/pom.xml modules/api/plugin-parent/pom.xml; do
  grep -q '<licenses>' "$pom" || edit "$pom" "$licenses" '{ print } /^    <description>/ { print text }'
  edit "$pom" "$details" '{ print }
    /^<project / { print "         child.project.url.inherit.append.path=\"false\"" }
    /^    <description>/ { print text }'
done
edit SECURITY.md "Report it privately to <$contact>." '/^Report it privately/ { print text; old = 1 } /^$/ { old = 0 } !old'
edit deploy/debian/control/control "Maintainer: $maintainer
Homepage: $url" '/^Maintainer:/ { print text; next } { print }'

echo "Updated the POMs, SECURITY.md and deploy/debian/control/control. Review and commit the changes."
