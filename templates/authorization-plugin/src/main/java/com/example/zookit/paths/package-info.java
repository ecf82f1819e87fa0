/** An authorization plugin with rules for subtrees. */
package com.example.zookit.paths;
